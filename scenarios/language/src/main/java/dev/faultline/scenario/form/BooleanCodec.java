package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a boolean, which may be restricted to one value. */
record BooleanCodec(List<Boolean> allowed) implements Codec<Boolean> {
  BooleanCodec {
    allowed = List.copyOf(allowed);
  }

  @Override
  public String what() {
    return WordListFormatter.either(allowed.stream().map(String::valueOf).toList());
  }

  @Override
  public Boolean read(Value value) {
    boolean read = Boolean.parseBoolean(value.scalar(this, Kind.BOOLEAN));
    if (!allowed.contains(read)) {
      throw value.expected(what());
    }
    return read;
  }

  @Override
  public Tree write(Boolean value) {
    return Tree.truth(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode schema = schemas.types(List.of("boolean"));
    return allowed.size() == 1 ? schema.put("const", allowed.getFirst()) : schema;
  }
}
