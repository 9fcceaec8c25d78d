package dev.faultline.scenario.file;

import dev.faultline.scenario.ValueRange;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.simulation.RandomizableConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for {@code fuzz.config}: the possible values of each protocol setting.
 *
 * @param settings the codec of the protocol's configuration; empty for any protocol
 */
record FuzzConfigCodec(Optional<RecordCodec<?>> settings)
    implements Codec<SortedMap<String, ValueRange<?>>> {
  @Override
  public String what() {
    return "possible values of the protocol's settings";
  }

  @Override
  public SortedMap<String, ValueRange<?>> read(Value value) {
    RecordCodec<?> known = settings.orElseThrow();
    Keys keys = known.keys(value);
    SortedMap<String, ValueRange<?>> possible = new TreeMap<>();
    for (String name : known.names()) {
      Optional<RecordCodec<?>> section = properties(name);
      Optional<Value> stated = keys.get(name).filter(each -> each.get("oneOf").isEmpty());
      if (section.isPresent() && stated.isPresent()) {
        readProperties(name, section.get(), stated.get(), possible);
        continue;
      }
      keys.read(name, codec(known, name)).ifPresent(values -> possible.put(name, values));
    }
    return possible;
  }

  /** Stores each key of a section under its path, so that the other keys are still drawn. */
  private static void readProperties(
      String name, RecordCodec<?> section, Value value, Map<String, ValueRange<?>> possible) {
    Keys keys = section.keys(value);
    for (String key : section.names()) {
      keys.read(key, codec(section, key))
          .ifPresent(values -> possible.put(name + "." + key, values));
    }
  }

  /** Returns the codec of a property section whose keys campaigns draw. */
  private Optional<RecordCodec<?>> properties(String name) {
    RecordCodec<?> known = settings.orElseThrow();
    return RandomizableConfig.class.isAssignableFrom(known.type()) && known.names().contains(name)
        ? known.section(name).filter(RecordCodec::isPropertySection)
        : Optional.empty();
  }

  @Override
  public Tree write(SortedMap<String, ValueRange<?>> value) {
    List<Entry> entries = new ArrayList<>();
    Map<String, List<Entry>> sections = new TreeMap<>();
    value.forEach((path, values) -> {
      String[] steps = path.split("\\.", 2);
      Optional<RecordCodec<?>> section =
          steps.length == 2 ? properties(steps[0]) : Optional.empty();
      if (section.isPresent()) {
        sections
            .computeIfAbsent(steps[0], name -> new ArrayList<>())
            .add(Tree.entry(steps[1], write(codec(section.get(), steps[1]), values)));
      } else {
        String name = path;
        entries.add(Tree.entry(name, write(codec(settings.orElseThrow(), name), values)));
      }
    });
    sections.forEach((name, keys) -> entries.add(Tree.entry(name, Tree.mapping(keys))));
    return Tree.mapping(entries);
  }

  // The cast is safe, because the possible values were created for the setting's type.
  @SuppressWarnings("unchecked")
  private static <T> Tree write(Codec<ValueRange<T>> codec, ValueRange<?> values) {
    return codec.write((ValueRange<T>) values);
  }

  private static Codec<ValueRange<Object>> codec(RecordCodec<?> known, String name) {
    return ValueRangeCodec.of(known.valueClass(name), known.codec(name));
  }

  /** Accepts any mapping, because the protocol is not known at this point of the schema. */
  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.object().put("type", "object");
  }
}
