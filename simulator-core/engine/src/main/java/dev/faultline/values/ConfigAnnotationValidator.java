package dev.faultline.values;

import dev.faultline.values.AcceptedConfigKeys.Spelling;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Finds wrong uses of {@link PlainUnit}, {@link Alias} and {@link NotSimulated}. */
public final class ConfigAnnotationValidator {
  private static final ClassValue<List<String>> ERRORS =
      ClassValues.of(ConfigAnnotationValidator::find);
  private static final List<String> TIME_UNITS = List.of("ms", "seconds", "minutes", "hours");
  private static final List<Class<?>> WHOLE_NUMBERS =
      List.of(int.class, long.class, Integer.class, Long.class);
  private static final Pattern ALIAS = Pattern.compile("[^\\s,*]+");
  private static final Pattern KEY_OR_PREFIX = Pattern.compile("[^,*]+\\*?");

  /** A {@link NotSimulated#see} with dots or spaces may point outside the configuration. */
  private static final Pattern ONE_WORD = Pattern.compile("\\w+");

  /** The records of the configuration, each with the first path at which it occurs. */
  private final Map<Class<?>, String> records = new LinkedHashMap<>();

  private final List<String> errors = new ArrayList<>();

  private ConfigAnnotationValidator() {}

  /** Returns a line for each error in a configuration record and the records in it. */
  public static List<String> errors(Class<?> config) {
    return ERRORS.get(config);
  }

  private static List<String> find(Class<?> config) {
    ConfigAnnotationValidator validator = new ConfigAnnotationValidator();
    try {
      validator.collect(config, "");
    } catch (IllegalArgumentException unusable) {
      return List.of(String.valueOf(unusable.getMessage()));
    }
    validator.records.forEach(validator::check);
    return List.copyOf(validator.errors);
  }

  private void collect(Class<?> record, String prefix) {
    if (records.putIfAbsent(record, prefix) == null) {
      AcceptedConfigKeys keys = AcceptedConfigKeys.of(record);
      for (String key : keys.components().keySet()) {
        keys.recordAt(key).ifPresent(inner -> collect(inner, prefix + key + "."));
      }
    }
  }

  private void check(Class<?> record, String prefix) {
    AcceptedConfigKeys keys = AcceptedConfigKeys.of(record);
    keys.components().forEach((key, component) -> checkPlainUnit(prefix + key, component));
    keys.aliases().forEach(alias -> checkAlias(prefix, alias, keys));
    AcceptedConfigKeys.annotations(record, NotSimulated.class)
        .forEach(list -> checkNotSimulated(record, list));
  }

  private void checkPlainUnit(String path, RecordComponent component) {
    PlainUnit unit = component.getAnnotation(PlainUnit.class);
    if (unit == null) {
      return;
    }
    Type type = AcceptedConfigKeys.valueType(component);
    boolean isWhole = WHOLE_NUMBERS.contains(type);
    if (!isWhole && !type.equals(Duration.class)) {
      errors.add(path + " has @PlainUnit, so it must be a Duration, an int or a long");
    } else if (!TIME_UNITS.contains(unit.value()) && !(isWhole && unit.value().equals("bytes"))) {
      errors.add(
          "the @PlainUnit of "
              + path
              + " must be ms, seconds, minutes"
              + (isWhole ? ", hours or bytes" : " or hours")
              + ", got '"
              + unit.value()
              + "'");
    }
  }

  private void checkAlias(String prefix, Spelling alias, AcceptedConfigKeys keys) {
    List<String> steps = keys.steps(alias.setting());
    String path = prefix + alias.setting();
    if (steps.isEmpty()) {
      errors.add(
          "the alias "
              + prefix
              + alias.alias()
              + " must be of an existing setting, got '"
              + alias.setting()
              + "'"
              + SpellingSuggestion.hint(alias.setting(), keys.components().keySet()));
    } else if (!ALIAS.matcher(alias.alias()).matches()) {
      errors.add("each @Alias of " + path + " must be one key, got '" + alias.alias() + "'");
    } else if (!alias.unit().isEmpty()
        && refuses(AcceptedConfigKeys.valueType(component(keys, steps)), "1" + alias.unit())) {
      errors.add(
          "the unit in the @Alias of "
              + path
              + " must be one that its values can have, got '"
              + alias.unit()
              + "'");
    }
  }

  private void checkNotSimulated(Class<?> record, NotSimulated list) {
    String annotation = "the @NotSimulated of " + record.getSimpleName();
    for (String key : AcceptedConfigKeys.keys(list)) {
      if (!KEY_OR_PREFIX.matcher(key).matches()) {
        errors.add(
            annotation
                + " must list keys, or prefixes that end in *, separated by spaces, got '"
                + key
                + "'");
      }
    }
    String see = list.see();
    if (ONE_WORD.matcher(see).matches()
        && records.keySet().stream().noneMatch(any -> AcceptedConfigKeys.of(any).accepts(see))) {
      errors.add("see in " + annotation + " must be an existing setting, got '" + see + "'");
    }
  }

  private static RecordComponent component(AcceptedConfigKeys keys, List<String> steps) {
    return steps.size() == 1
        ? Objects.requireNonNull(keys.components().get(steps.getFirst()))
        : component(
            AcceptedConfigKeys.of(keys.recordAt(steps.getFirst()).orElseThrow()),
            steps.subList(1, steps.size()));
  }

  /** Returns whether a type's parser refuses a text; false if it has no public one. */
  private static boolean refuses(Type type, String text) {
    if (!(type instanceof Class<?> raw)) {
      return false;
    }
    Class<?> parser = raw == Duration.class ? Durations.class : raw;
    try {
      parser.getMethod("parse", String.class).invoke(null, text);
      return false;
    } catch (ReflectiveOperationException e) {
      return e instanceof InvocationTargetException;
    }
  }
}
