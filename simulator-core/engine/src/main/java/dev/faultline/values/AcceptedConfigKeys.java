package dev.faultline.values;

import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys that a configuration record accepts: its own, its aliases, and those not simulated. */
public final class AcceptedConfigKeys {
  /** Begins an alias that is a path from the top of the scenario. */
  public static final String TOP = "/";

  private static final String WILDCARD = "*";

  /** A common key, or one below a listed prefix, is taken for a typo of a setting this close. */
  public static final int MAX_TYPO_EDITS = 2;

  private static final ClassValue<AcceptedConfigKeys> ALL = ClassValues.of(AcceptedConfigKeys::new);

  private final Map<String, RecordComponent> components = new LinkedHashMap<>();
  private final List<Spelling> aliases = new ArrayList<>();

  /** The setting to see for each key and prefix; empty text for none. */
  private final Map<String, String> notSimulated = new LinkedHashMap<>();

  /**
   * An alias of a setting.
   *
   * @param setting the path of the setting from the record
   * @param unit that of a plain number; empty if it is the setting's own
   */
  public record Spelling(String alias, String setting, String unit) {}

  private AcceptedConfigKeys(Class<?> type) {
    for (RecordComponent component : RecordShape.of(type).components()) {
      components.put(RecordShape.key(component), component);
    }
    for (RecordComponent component : components.values()) {
      for (Alias alias : component.getAnnotationsByType(Alias.class)) {
        add(alias, RecordShape.key(component));
      }
    }
    annotations(type, Alias.class).forEach(alias -> add(alias, alias.of()));
    annotations(type, NotSimulated.class).forEach(this::add);
  }

  public static AcceptedConfigKeys of(Class<?> record) {
    return ALL.get(record);
  }

  static <A extends Annotation> Stream<A> annotations(Class<?> record, Class<A> kind) {
    return Stream.concat(
        Stream.of(record.getAnnotationsByType(kind)),
        Stream.of(record.getRecordComponents())
            .filter(component -> component.isAnnotationPresent(Inline.class))
            .flatMap(component -> annotations(component.getType(), kind)));
  }

  private void add(Alias alias, String setting) {
    if (!alias.inScenario().isEmpty()) {
      aliases.add(new Spelling(TOP + alias.inScenario(), setting, alias.unit()));
    }
    for (String name : alias.value()) {
      if (name.startsWith(TOP)) {
        throw new IllegalArgumentException(
            "the alias " + name + " of " + setting + " must be a key of the configuration");
      }
      if (!components.containsKey(name)) {
        aliases.add(new Spelling(name, setting, alias.unit()));
      }
    }
  }

  static List<String> keys(NotSimulated list) {
    return List.of(String.join(" ", list.value()).strip().split("\\s+", -1));
  }

  private void add(NotSimulated list) {
    for (String key : keys(list)) {
      if (!components.containsKey(key) && !isAlias(key)) {
        notSimulated.merge(key, list.see(), (one, other) -> one.isEmpty() ? other : one);
      }
    }
  }

  /** Returns the record's components by their keys. */
  public Map<String, RecordComponent> components() {
    return Collections.unmodifiableMap(components);
  }

  public List<Spelling> aliases() {
    return Collections.unmodifiableList(aliases);
  }

  public boolean isAlias(String key) {
    return aliases.stream().anyMatch(spelling -> spelling.alias().equals(key));
  }

  /** Returns whether a key sets something: it is the record's own, or an alias. */
  public boolean accepts(String key) {
    return components.containsKey(key) || isAlias(key);
  }

  /**
   * Returns the record of a key: its section, or that of each entry of its list or map. An {@link
   * AsText} record has no keys, so it does not count.
   */
  public Optional<Class<?>> recordAt(String key) {
    RecordComponent component = components.get(key);
    Type held = component == null ? null : component.getGenericType();
    while (held instanceof ParameterizedType generic) {
      held = List.of(generic.getActualTypeArguments()).getLast();
    }
    return held instanceof Class<?> inner
            && inner.isRecord()
            && !inner.isAnnotationPresent(AsText.class)
        ? Optional.of(inner)
        : Optional.empty();
  }

  /** Splits the path of a setting into keys, which may contain dots; empty if there is none. */
  public List<String> steps(String path) {
    if (components.containsKey(path)) {
      return List.of(path);
    }
    for (String key : components.keySet()) {
      List<String> rest =
          path.startsWith(key + ".")
              ? recordAt(key)
                  .map(inner -> of(inner).steps(path.substring(key.length() + 1)))
                  .orElse(List.of())
              : List.of();
      if (!rest.isEmpty()) {
        return Stream.concat(Stream.of(key), rest.stream()).toList();
      }
    }
    return List.of();
  }

  /** Returns the keys that are not simulated, without the prefixes. */
  public List<String> ignoredKeys() {
    return notSimulated.keySet().stream().filter(key -> !key.endsWith(WILDCARD)).toList();
  }

  /** Returns the prefixes below which no key is simulated. */
  public List<String> ignoredPrefixes() {
    return notSimulated.keySet().stream()
        .filter(key -> key.endsWith(WILDCARD))
        .map(key -> key.substring(0, key.length() - 1))
        .toList();
  }

  /** Returns whether a key is one of the real system's that is not simulated. */
  public boolean ignores(String key) {
    if (notSimulated.isEmpty() || accepts(key)) {
      return false;
    }
    return notSimulated.containsKey(key)
        || (ignoredPrefixes().stream().anyMatch(key::startsWith)
            && components.keySet().stream()
                .allMatch(own -> SpellingSuggestion.distance(key, own) > MAX_TYPO_EDITS));
  }

  /** Returns the setting that comes closest to a key that is not simulated. */
  public Optional<String> closestTo(String key) {
    return Optional.ofNullable(notSimulated.get(key)).filter(setting -> !setting.isEmpty());
  }

  /** Returns the keys beside the record's own that a misspelled key may have been meant for. */
  public List<String> otherKeys() {
    return Stream.concat(
            aliases.stream().map(Spelling::alias).filter(alias -> !alias.startsWith(TOP)),
            ignoredKeys().stream())
        .toList();
  }

  /** Returns the type of a component, without an enclosing {@link Optional}. */
  public static Type valueType(RecordComponent component) {
    return component.getType() == Optional.class
            && component.getGenericType() instanceof ParameterizedType optional
        ? optional.getActualTypeArguments()[0]
        : component.getGenericType();
  }
}
