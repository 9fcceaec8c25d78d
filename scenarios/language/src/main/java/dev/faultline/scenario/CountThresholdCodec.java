package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.CountThreshold;
import dev.faultline.metrics.CountThreshold.Counted;
import dev.faultline.metrics.Threshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a limit on the number of facts or messages of a type: {@code { BecameLeader: ">= 2" }}.
 *
 * @param typeName accepts the types that the system has
 */
record CountThresholdCodec(Counted counted, Codec<String> typeName) implements Codec<Validation> {
  boolean writes(Validation check) {
    return check instanceof CountThreshold gate && gate.counted() == counted;
  }

  @Override
  public String what() {
    return switch (counted) {
      case FACTS -> "one type of fact with its limit such as { BecameLeader: \">= 2\" }";
      case MESSAGES -> "one type of message with its limit such as { RequestVote: \"< 20\" }";
    };
  }

  @Override
  public Validation read(Value value) {
    List<Value> types = value.keys(this);
    if (types.size() != 1) {
      throw value.error(
          "expected "
              + what()
              + ", got "
              + types.size()
              + " types; give each type its own entry in 'checks'");
    }
    String type = typeName.read(types.getFirst());
    Threshold limit = ThresholdCodecs.COUNT.read(value.get(type).orElseThrow());
    return new CountThreshold(counted, type, limit);
  }

  /** Writes any type, so that a scenario that is built in code gets the loader's message. */
  @Override
  public Tree write(Validation value) {
    CountThreshold gate = (CountThreshold) value;
    return Tree.mapping(
        List.of(Tree.entry(gate.type(), ThresholdCodecs.COUNT.write(gate.threshold()))));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas
        .mapOf(ThresholdCodecs.COUNT.schema(schemas))
        .put("minProperties", 1)
        .put("maxProperties", 1);
  }
}
