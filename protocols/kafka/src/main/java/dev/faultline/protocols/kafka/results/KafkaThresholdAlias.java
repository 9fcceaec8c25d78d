package dev.faultline.protocols.kafka.results;

import dev.faultline.check.Ending;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The gate {@code log}: {@code { group: billing, stall: "< 5s" }}. */
public record KafkaThresholdAlias() implements MetricThresholdAlias {
  static final String KEY = "log";

  /** The share of the records that determines each figure of end-to-end latency. */
  private static final Map<String, Double> TAILS =
      Map.of(
          KafkaMetric.END_TO_END_P50.metric().key(),
          0.5,
          KafkaMetric.END_TO_END_P99.metric().key(),
          0.01,
          KafkaMetric.END_TO_END_MAX.metric().key(),
          0.0);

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

  /** The measured part of a group's start-up explains a latency up to the length of that part. */
  @Override
  public Optional<String> doubtOfViolation(MetricThreshold gate, Ending ending) {
    Double tail = TAILS.get(gate.key());
    if (tail == null) {
      return Optional.empty();
    }
    LazyMeasurements figures = ending.readings().figures().orElseThrow();
    double latency =
        figures.value(gate.metricName()).flatMap(MetricValue::knownAmount).orElseThrow();
    return figures.details(KafkaMetricCalculator.class).orElseThrow().figures().groups().stream()
        .filter(group -> gate.subject().isEmpty() || gate.subject().contains(group.name()))
        .map(KafkaRunMetrics.GroupFigures::startUp)
        .filter(startUp -> startUp.end() < ending.duration())
        .filter(startUp ->
            (double) (startUp.end() - startUp.measuredFrom())
                >= Math.max(latency, tail * (double) (ending.duration() - startUp.measuredFrom())))
        .map(KafkaRunMetrics.StartUp::end)
        .max(Comparator.naturalOrder())
        .map(end ->
            "the limit is missed, but the figure includes a group's start-up until "
                + KafkaSummaryFormatter.moment(end)
                + "; raise measure.from, and start faults after it");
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
