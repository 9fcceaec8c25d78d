package dev.faultline.scenario.file;

import dev.faultline.scenario.Fault;
import dev.faultline.scenario.FaultIds;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for the list of faults; it gives each fault a unique id. */
record FaultsCodec(FaultCodec fault) implements Codec<List<Fault>> {
  @Override
  public String what() {
    return "a list of faults";
  }

  @Override
  public List<Fault> read(Value value) {
    return FaultIds.complete(list().read(value), value);
  }

  @Override
  public Tree write(List<Fault> value) {
    return list().write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return list().schema(schemas);
  }

  private Codec<List<Fault>> list() {
    return Codecs.listOrNone(fault, what());
  }
}
