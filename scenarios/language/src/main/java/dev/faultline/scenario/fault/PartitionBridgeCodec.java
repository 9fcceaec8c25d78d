package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.fault.Target.RandomNodes;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Scalar;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for the bridge server of a partition: a name, a role, or {@code random}. */
record PartitionBridgeCodec(TargetCodec target) implements Codec<Target> {
  private static final EnumCodec<String> RANDOM = EnumCodec.of(List.of("random"));
  private static final Target ANY = new RandomNodes(1);

  @Override
  public String what() {
    return "one server: its name, leader, follower, reporter or random";
  }

  @Override
  public Target read(Value value) {
    if (value.tree() instanceof Scalar scalar && scalar.text().equals("random")) {
      return ANY;
    }
    Target read = target.read(value);
    if (!read.isOne()) {
      throw value.expected(what());
    }
    return read;
  }

  @Override
  public Tree write(Target value) {
    return value.equals(ANY) ? RANDOM.write("random") : target.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(RANDOM, target);
  }
}
