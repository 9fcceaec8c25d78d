package dev.faultline.scenario;

import dev.faultline.metrics.StalenessThreshold;
import dev.faultline.metrics.StalenessThreshold.Statistic;
import dev.faultline.metrics.Threshold;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Keys;
import dev.faultline.scenario.form.Schemas;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Codec for a staleness gate on one statistic: {@code { p99: "< 200ms" }}. */
final class StalenessCodec implements Codec<StalenessThreshold> {
  private static final List<String> KEYS =
      Stream.of(Statistic.values()).map(Statistic::key).toList();

  @Override
  public String what() {
    return "one limit such as { p99: \"< 200ms\" } or { share: \"< 1%\" }";
  }

  @Override
  public StalenessThreshold read(Value value) {
    Keys keys = Keys.of(value, KEYS, this);
    List<Statistic> given =
        Stream.of(Statistic.values()).filter(each -> keys.get(each.key()).isPresent()).toList();
    if (given.size() != 1) {
      throw value.error("expected " + what() + ", got " + given.size());
    }
    Statistic statistic = given.getFirst();
    return new StalenessThreshold(
        statistic, keys.require(statistic.key(), limit(statistic)), Optional.empty());
  }

  private static Codec<Threshold> limit(Statistic statistic) {
    return ThresholdCodecs.of(
        statistic == Statistic.SHARE ? Threshold.Unit.SHARE : Threshold.Unit.DURATION);
  }

  @Override
  public Tree write(StalenessThreshold gate) {
    return Tree.mapping(
        List.of(
            Tree.entry(gate.statistic().key(), limit(gate.statistic()).write(gate.threshold()))));
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    ObjectNode properties = schemas.object();
    for (Statistic statistic : Statistic.values()) {
      String about =
          statistic == Statistic.SHARE
              ? "The limit on the share of reads that are stale."
              : "The limit on the age of stale reads.";
      schemas.addProperty(properties, statistic.key(), about, limit(statistic));
    }
    return schemas.closedObject(properties, List.of()).setAll(schemas.exactlyOne(KEYS));
  }
}
