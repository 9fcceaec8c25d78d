package dev.faultline.scenario;

import dev.faultline.metrics.OutcomeThreshold;
import dev.faultline.metrics.OutcomeThreshold.Bound;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Codec for thresholds on the outcomes of operations: {@code { setAside: "<= 0" }}. */
final class OutcomesCodec implements Codec<OutcomeThreshold> {
  @Override
  public String what() {
    return "limits such as { timedOut: \"< 1%\", failed: \"<= 0\" }";
  }

  @Override
  public OutcomeThreshold read(Value value) {
    Keys keys = Keys.of(value, OutcomeThreshold.keys(), this);
    List<Bound> bounds =
        OutcomeThreshold.keys().stream()
            .flatMap(key ->
                keys
                    .read(key, ThresholdCodecs.NUMBER_OR_SHARE)
                    .map(limit -> new Bound(key, limit))
                    .stream())
            .toList();
    if (bounds.isEmpty()) {
      throw value.expected(what());
    }
    return new OutcomeThreshold(bounds);
  }

  @Override
  public Tree write(OutcomeThreshold value) {
    return Tree.mapping(
        value.bounds().stream()
            .map(bound ->
                Tree.entry(bound.key(), ThresholdCodecs.NUMBER_OR_SHARE.write(bound.threshold())))
            .toList());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (String key : OutcomeThreshold.keys()) {
      schemas.addProperty(
          properties,
          key,
          "The limit on the count or share, such as \"<= 0\" or \"< 1%\".",
          ThresholdCodecs.NUMBER_OR_SHARE);
    }
    return schemas.closedObject(properties, List.of()).put("minProperties", 1);
  }
}
