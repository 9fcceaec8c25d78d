package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.values.SeedParser;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a 64-bit seed. It may be quoted, for tools that keep only 53 bits of a number. */
record SeedCodec() implements Codec<Long> {
  @Override
  public String what() {
    return "a whole number of 64 bits";
  }

  @Override
  public Long read(Value value) {
    try {
      return SeedParser.parse(value.scalar(this, Kind.NUMBER, Kind.TEXT));
    } catch (NumberFormatException e) {
      throw value.expected(what());
    }
  }

  @Override
  public Tree write(Long value) {
    return Tree.number(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(schemas.types(List.of("integer")), schemas.text("^[+-]?[0-9]{1,20}$")));
  }
}
