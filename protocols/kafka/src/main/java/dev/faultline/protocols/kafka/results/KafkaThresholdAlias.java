package dev.faultline.protocols.kafka.results;

import dev.faultline.metrics.MetricThresholdAlias;
import java.util.List;
import java.util.stream.Stream;

/** The gate {@code log}: {@code { group: billing, stall: "< 5s" }}. */
public record KafkaThresholdAlias() implements MetricThresholdAlias {
  static final String KEY = "log";

  @Override
  public String key() {
    return KEY;
  }

  @Override
  public String about() {
    return "A limit on a figure of a partitioned log, such as lost records, consumer lag or end-to-end latency.";
  }

  @Override
  public String what() {
    return "one limit such as { lost: \"<= 0\" } or { group: billing, stall: \"< 5s\" }";
  }

  @Override
  public String absence() {
    return "has no partitioned log";
  }

  @Override
  public List<Limit> limits() {
    return Stream.of(KafkaMetric.values()).map(KafkaThresholdAlias::limitOn).toList();
  }

  private static Limit limitOn(KafkaMetric figure) {
    String kind = figure.subjectKind();
    return new Limit(
        figure.metric().key(),
        figure.metric().unit(),
        "The limit on the " + figure.metric().description() + ".",
        List.of(new SubjectKey(kind, "The " + kind + " to measure; all by default.", false)));
  }
}
