package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a {@link dev.faultline.values.Shorthand} record: its keys, or the value of one. */
record ShorthandCodec<R extends Record>(RecordCodec<R> keys, String key) implements Codec<R> {

  @Override
  public String what() {
    return keys.codec(key).what() + ", or " + keys.what();
  }

  @Override
  public R read(Value value) {
    if (value.tree() instanceof Tree.Mapping) {
      return keys.read(value);
    }
    keys.codec(key).read(value); // reports a bad value under the path that the user wrote
    return keys.read(new Value(onlyKey(value.tree()), value.path(), value.files()));
  }

  @Override
  public Tree write(R record) {
    Tree full = keys.write(record);
    return new Value(full, "")
        .get(key)
        .map(Value::tree)
        .filter(single -> keys.read(new Value(onlyKey(single), "")).equals(record))
        .orElse(full);
  }

  private Tree onlyKey(Tree single) {
    return Tree.mapping(List.of(Tree.entry(key, single)));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(keys.codec(key), keys);
  }
}
