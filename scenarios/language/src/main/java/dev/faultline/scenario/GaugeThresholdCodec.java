package dev.faultline.scenario;

import dev.faultline.metrics.GaugeThreshold;
import dev.faultline.metrics.GaugeThreshold.Measure;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Mapping;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a gauge threshold: {@code { queue: { most: "< 100" } }}. Gauge names are not validated,
 * because they are known only when nodes report them.
 */
final class GaugeThresholdCodec implements Codec<GaugeThreshold> {
  @Override
  public String what() {
    return "one gauge with its limit such as { queue: { most: \"< 100\" } }";
  }

  @Override
  public GaugeThreshold read(Value value) {
    if (!(value.tree() instanceof Mapping gauges)) {
      throw value.expected(what());
    }
    if (gauges.entries().size() != 1) {
      throw value.error("expected " + what() + ", got " + gauges.entries().size() + " gauges");
    }
    String gauge = gauges.entries().getFirst().key();
    return limits(gauge).read(value.get(gauge).orElseThrow());
  }

  private static OneOfCodec<GaugeThreshold> limits(String gauge) {
    return OneOfCodec.<GaugeThreshold>of(
            "a limit such as { most: \"< 100\" } or { lasts: \"< 1s\" }")
        .or(
            Measure.LASTS.key(),
            "The limit on the longest continuous time above zero, such as \"< 1s\".",
            limit -> limit.measure() == Measure.LASTS,
            ThresholdCodecs.DURATION.as(
                limit -> new GaugeThreshold(gauge, Measure.LASTS, limit),
                GaugeThreshold::threshold))
        .or(
            Measure.MOST.key(),
            "The limit on the maximum value, such as \"< 100\".",
            limit -> limit.measure() == Measure.MOST,
            ThresholdCodecs.NUMBER.as(
                limit -> new GaugeThreshold(gauge, Measure.MOST, limit),
                GaugeThreshold::threshold));
  }

  @Override
  public Tree write(GaugeThreshold value) {
    return Tree.mapping(List.of(Tree.entry(value.level(), limits(value.level()).write(value))));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas
        .mapOf(limits("").schema(schemas))
        .put("minProperties", 1)
        .put("maxProperties", 1);
  }
}
