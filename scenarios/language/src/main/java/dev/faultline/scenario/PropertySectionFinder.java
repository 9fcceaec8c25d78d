package dev.faultline.scenario;

import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Overrides;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.YamlPath;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.Inline;
import dev.faultline.values.PropertySection;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Finds the {@link PropertySection}s of a configuration, whose keys may contain dots. */
public final class PropertySectionFinder {
  public static final List<List<String>> ROOTS =
      List.of(List.of("system", "config"), List.of("system", "upgrade"), List.of("fuzz", "config"));

  private PropertySectionFinder() {}

  /** Returns the property that a path ends in, such as {@code linger.ms}, if it ends in one. */
  public static Optional<String> propertyAt(String path, Record config) {
    Overrides.Target target =
        target(YamlPath.steps(path), Tree.mapping(List.of()), config.getClass());
    return target.isProperty() ? Optional.of(target.steps().getLast()) : Optional.empty();
  }

  /** Returns whether a configuration has such a section at its top level. */
  public static boolean areIn(Class<?> config) {
    return Stream.of(config.getRecordComponents())
        .anyMatch(component ->
            PropertySection.class.isAssignableFrom(component.getType())
                || (component.isAnnotationPresent(Inline.class) && areIn(component.getType())));
  }

  /** Replaces the files of a valid configuration by their keys, so that errors can point there. */
  public static Value withFiles(Value value, RecordCodec<?> codec) {
    if (codec.isPropertySection()) {
      return codec.keys(value).mapping();
    }
    return mapValues(
        value,
        (key, inner) ->
            codec.declared().ignores(key)
                ? inner
                : codec
                    .nested(key)
                    .map(section -> withFiles(inner, section))
                    .or(() ->
                        codec
                            .named(key)
                            .map(each -> mapValues(inner, (name, item) -> withFiles(item, each))))
                    .orElse(inner));
  }

  private static Value mapValues(Value value, BiFunction<String, Value, Value> change) {
    if (!(value.tree() instanceof Mapping mapping)) {
      return value;
    }
    List<Entry> entries = new ArrayList<>();
    for (Entry entry : mapping.entries()) {
      Value changed = change.apply(entry.key(), value.get(entry.key()).orElseThrow());
      entries.add(new Entry(entry.key(), changed.tree(), entry.place()));
    }
    return new Value(new Mapping(entries, mapping.place()), value.path(), value.files());
  }

  /** Joins the steps of an override's path that spell one property, or one name in the tree. */
  public static Overrides.Target target(List<String> steps, Tree root, Class<?> config) {
    if (steps.size() <= 2 || !ROOTS.contains(steps.subList(0, 2))) {
      return Overrides.Target.plain(steps);
    }
    if (!areIn(config)) {
      return Overrides.Target.plain(withDottedKeys(steps, config));
    }
    List<String> keys = new ArrayList<>(steps);
    Optional<RecordCodec<?>> codec =
        Optional.of(
            new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of()))
                .record(config.asSubclass(Record.class)));
    int next = 2;
    while (next < keys.size() && codec.isPresent()) {
      RecordCodec<?> section = codec.get();
      if (section.isPropertySection()) {
        joinUpToIndex(keys, next);
        return new Overrides.Target(keys, next == keys.size() - 1);
      }
      String key = keys.get(next++);
      if (!section.names().contains(key)) {
        // An ordinary section may have single keys of the real system.
        joinIfDotted(keys, next - 1, section.names());
        break;
      }
      codec = section.nested(key).or(() -> section.named(key));
      if (section.named(key).isPresent()) {
        join(
            keys,
            next,
            YamlPath.keyLength(keys.subList(next, keys.size()), at(root, keys.subList(0, next))));
        next++;
      }
    }
    return Overrides.Target.plain(keys);
  }

  /** Joins the steps that spell a key of an ordinary section, at any depth. */
  private static List<String> withDottedKeys(List<String> steps, Class<?> config) {
    List<String> keys = new ArrayList<>(steps);
    Optional<Class<?>> section = Optional.of(config);
    for (int next = 2; next < keys.size() && section.isPresent(); next++) {
      String key = keys.get(next);
      if (key.startsWith("[")) {
        continue;
      }
      AcceptedConfigKeys declared = AcceptedConfigKeys.of(section.get());
      RecordComponent component = declared.components().get(key);
      if (component == null) {
        joinIfDotted(keys, next, declared.components().keySet());
        break;
      }
      section = declared.recordAt(key);
      if (Map.class.isAssignableFrom(component.getType())) {
        next++; // The user's name for an entry.
      }
    }
    return keys;
  }

  private static void joinIfDotted(List<String> keys, int first, Collection<String> names) {
    if (names.stream().anyMatch(name -> name.startsWith(keys.get(first) + "."))) {
      joinUpToIndex(keys, first);
    }
  }

  private static void joinUpToIndex(List<String> keys, int first) {
    join(
        keys,
        first,
        (int) keys.stream().skip(first).takeWhile(step -> !step.startsWith("[")).count());
  }

  private static void join(List<String> keys, int first, int count) {
    if (count > 1) {
      List<String> parts = keys.subList(first, first + count);
      String key = String.join(".", parts);
      parts.clear();
      parts.add(key);
    }
  }

  private static Tree at(Tree root, List<String> keys) {
    Tree tree = root;
    for (String key : keys) {
      tree = new Value(tree, "").get(key).map(Value::tree).orElseGet(() -> Tree.mapping(List.of()));
    }
    return tree;
  }
}
