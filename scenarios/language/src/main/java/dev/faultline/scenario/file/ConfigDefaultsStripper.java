package dev.faultline.scenario.file;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Mapping;
import dev.faultline.scenario.tree.Tree.Sequence;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Omits the settings of a protocol's configuration that equal their defaults, at any depth. */
final class ConfigDefaultsStripper {

  private ConfigDefaultsStripper() {}

  /** Returns the entries of {@code written}, the full text of {@code present}, that differ. */
  static Mapping differences(Mapping written, Record present, Record usual) {
    RecordShape shape = RecordShape.of(present.getClass());
    List<Entry> entries = new ArrayList<>();
    for (int i : shape.differing(present, usual)) {
      String key = shape.key(i);
      written
          .find(key)
          .map(Entry::value)
          .map(full ->
              shape
                  .inSection(present, usual, i, (inner, defaults) -> section(full, inner, defaults))
                  .orElseGet(() -> value(full, shape.read(present, i))))
          .ifPresent(brief -> entries.add(Tree.entry(key, brief)));
    }
    return Tree.mapping(entries);
  }

  private static Tree section(Tree written, Record present, Record usual) {
    if (!(written instanceof Mapping keys)) {
      return written;
    }
    return present.equals(usual) ? Tree.truth(true) : differences(keys, present, usual);
  }

  /** Abbreviates the records inside a value, whose omitted keys get the defaults of their type. */
  private static Tree value(Tree written, @Nullable Object value) {
    return switch (value) {
      case Optional<?> optional -> value(written, optional.orElse(null));
      case List<?> list
          when written instanceof Sequence full && full.items().size() == list.size() ->
          Tree.list(
              IntStream.range(0, list.size())
                  .mapToObj(i -> value(full.items().get(i), list.get(i)))
                  .toList());
      case SortedMap<?, ?> map when written instanceof Mapping full -> entries(full, byKey(map));
      case Record inner when written instanceof Mapping full -> record(full, inner);
      case null, default -> written;
    };
  }

  private static Tree record(Mapping written, Record present) {
    Optional<? extends Record> defaults = RecordShape.defaults(present.getClass());
    if (defaults.isPresent()) {
      return differences(written, present, defaults.get());
    }
    RecordShape shape = RecordShape.of(present.getClass());
    Map<String, Object> components = new HashMap<>();
    for (int i = 0; i < shape.size(); i++) {
      String key = shape.key(i);
      Optional.ofNullable(shape.read(present, i)).ifPresent(value -> components.put(key, value));
    }
    return entries(written, components);
  }

  private static Map<String, Object> byKey(SortedMap<?, ?> map) {
    Map<String, Object> values = new HashMap<>();
    map.forEach((key, value) -> values.put(String.valueOf(key), Objects.requireNonNull(value)));
    return values;
  }

  /** Abbreviates each entry, and drops the sections that are off, as they are by default. */
  private static Mapping entries(Mapping written, Map<String, Object> values) {
    return Tree.mapping(
        written.entries().stream()
            .filter(entry -> !Optional.empty().equals(values.get(entry.key())))
            .map(entry -> Tree.entry(entry.key(), value(entry.value(), values.get(entry.key()))))
            .toList());
  }
}
