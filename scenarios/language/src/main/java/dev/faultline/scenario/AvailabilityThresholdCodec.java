package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for an availability gate: the minimum success ratio of all operations or of one kind. */
record AvailabilityThresholdCodec(Codec<String> kind) implements Codec<Validation> {
  private static final String AT_LEAST = "atLeast";
  private static final String OF = "of";

  @Override
  public String what() {
    return "{ atLeast: 95% }";
  }

  @Override
  public Validation read(Value value) {
    Keys keys = Keys.of(value, SloScopeSettings.appendedTo(List.of(AT_LEAST, OF)), this);
    return SloScopeSettings.read(
        keys, new AvailabilityThreshold(keys.require(AT_LEAST, Codecs.SHARE), keys.read(OF, kind)));
  }

  @Override
  public Tree write(Validation value) {
    AvailabilityThreshold gate = (AvailabilityThreshold) WindowedThreshold.unscoped(value);
    return SloScopeSettings.write(
        Stream.concat(
            Stream.of(Tree.entry(AT_LEAST, Codecs.SHARE.write(gate.atLeast()))),
            gate.of().stream().map(name -> Tree.entry(OF, Tree.text(name)))),
        value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    schemas.addProperty(
        properties, AT_LEAST, "The minimum success rate, such as 95%.", Codecs.SHARE);
    schemas.addProperty(
        properties,
        OF,
        "Restricts the check to one kind of operation, such as critical.",
        Codecs.TEXT);
    return schemas.closedObject(SloScopeSettings.describe(properties, schemas), List.of(AT_LEAST));
  }
}
