package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a mapping whose keys are names that the user chooses: {@code { api: …, db: … }}. */
record NamedValuesCodec<T>(Codec<T> item) implements Codec<SortedMap<String, T>> {

  @Override
  public String what() {
    return "a mapping from names to " + item.what();
  }

  @Override
  public SortedMap<String, T> read(Value value) {
    SortedMap<String, T> values = new TreeMap<>();
    for (Value key : value.keys(this)) {
      String name = Codecs.TEXT.read(key);
      values.put(name, item.read(value.get(name).orElseThrow()));
    }
    return values;
  }

  @Override
  public Tree write(SortedMap<String, T> values) {
    return Tree.mapping(
        values.entrySet().stream()
            .map(entry -> Tree.entry(entry.getKey(), item.write(entry.getValue())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.mapOf(item.schema(schemas));
  }
}
