package dev.faultline.scenario;

import dev.faultline.metrics.OperationOutcomeThreshold;
import dev.faultline.metrics.OperationOutcomeThreshold.Bound;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for thresholds on the outcomes of operations: {@code { setAside: "<= 0" }}. */
final class OutcomeThresholdCodec implements Codec<OperationOutcomeThreshold> {
  @Override
  public String what() {
    return "limits such as { timedOut: \"< 1%\", failed: \"<= 0\" }";
  }

  @Override
  public OperationOutcomeThreshold read(Value value) {
    Keys keys = Keys.of(value, OperationOutcomeThreshold.keys(), this);
    List<Bound> bounds =
        OperationOutcomeThreshold.keys().stream()
            .flatMap(key ->
                keys
                    .read(key, ThresholdCodecs.NUMBER_OR_SHARE)
                    .map(limit -> new Bound(key, limit))
                    .stream())
            .toList();
    if (bounds.isEmpty()) {
      throw value.expected(what());
    }
    return new OperationOutcomeThreshold(bounds);
  }

  @Override
  public Tree write(OperationOutcomeThreshold value) {
    return Tree.mapping(
        value.bounds().stream()
            .map(bound ->
                Tree.entry(bound.key(), ThresholdCodecs.NUMBER_OR_SHARE.write(bound.threshold())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (String key : OperationOutcomeThreshold.keys()) {
      schemas.addProperty(
          properties,
          key,
          "The limit on the count or share, such as \"<= 0\" or \"< 1%\".",
          ThresholdCodecs.NUMBER_OR_SHARE);
    }
    return schemas.closedObject(properties, List.of()).put("minProperties", 1);
  }
}
