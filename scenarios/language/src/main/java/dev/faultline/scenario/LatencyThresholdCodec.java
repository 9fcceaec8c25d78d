package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.LatencyThreshold.Quantile;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a latency gate on one quantile: {@code { p99: "< 800ms", window: 10s }}. */
final class LatencyThresholdCodec implements Codec<Validation> {
  private static final List<String> QUANTILES =
      Arrays.stream(Quantile.values()).map(Quantile::key).toList();

  @Override
  public String what() {
    return "a quantile such as { p99: \"< 800ms\" }";
  }

  @Override
  public Validation read(Value value) {
    Keys keys = Keys.of(value, SloScopeSettings.appendedTo(QUANTILES), this);
    List<Quantile> given =
        Arrays.stream(Quantile.values()).filter(each -> keys.get(each.key()).isPresent()).toList();
    if (given.size() != 1) {
      throw value.error(
          "expected "
              + what()
              + ", got "
              + (given.isEmpty() ? "none" : given.size() + "; write a check for each"));
    }
    Quantile quantile = given.getFirst();
    return SloScopeSettings.read(
        keys,
        new LatencyThreshold(quantile, keys.require(quantile.key(), ThresholdCodecs.DURATION)));
  }

  @Override
  public Tree write(Validation value) {
    LatencyThreshold gate = (LatencyThreshold) WindowedThreshold.unscoped(value);
    return SloScopeSettings.write(
        Stream.of(
            Tree.entry(gate.quantile().key(), ThresholdCodecs.DURATION.write(gate.threshold()))),
        value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (String key : QUANTILES) {
      schemas.addProperty(
          properties, key, "The latency limit, such as \"< 800ms\".", ThresholdCodecs.DURATION);
    }
    ObjectNode schema =
        schemas.closedObject(SloScopeSettings.describe(properties, schemas), List.of());
    return schema.setAll(schemas.exactlyOne(QUANTILES));
  }
}
