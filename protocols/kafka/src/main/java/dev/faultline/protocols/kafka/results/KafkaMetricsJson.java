package dev.faultline.protocols.kafka.results;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.LagSample;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.Rebalance;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.TopicFigures;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The member {@code log} of a run's JSON object. */
record KafkaMetricsJson(KafkaMetricCalculator log, KafkaAnnotations annotations) {
  static Map<String, Object> of(
      KafkaMetricCalculator log, KafkaAnnotations annotations, List<Diagnostic> diagnostics) {
    Map<String, Object> json = new KafkaMetricsJson(log, annotations).all();
    json.put("logBytes", annotations.logSizes().peakBytes());
    json.put("sendBlockedMillis", Duration.ofNanos(annotations.longestBlockNanos()));
    json.put("producerWaits", annotations.producerWaits());
    json.put("unlikeKafka", diagnostics.stream().map(Diagnostic::sentence).toList());
    return json;
  }

  private Map<String, Object> all() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("promises", log.figures().promises());
    json.put("acknowledged", log.acknowledged());
    json.putAll(values(log, figure -> true));
    json.put("coordinatorLost", log.coordinatorLost());
    json.put("longestCoordinatorLeaderless", longest(log.coordinatorLeaderless()));
    json.put("longestCoordinatorBelowMinInSync", longest(log.coordinatorBelowMinInSync()));
    json.put("topics", log.figures().topics().stream().map(this::topic).toList());
    json.put("groups", log.figures().groups().stream().map(this::group).toList());
    return json;
  }

  private Map<String, Object> topic(TopicFigures topic) {
    KafkaMetricCalculator own = log.ofTopic(topic.name());
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", topic.name());
    json.put("acknowledged", topic.acknowledged());
    json.putAll(values(own, figure -> !figure.isOfGroups()));
    json.put("longestLeaderless", longest(own.leaderless()));
    json.put("longestBelowMinInSync", longest(own.belowMinInSync()));
    return json;
  }

  private Map<String, Object> group(GroupFigures group) {
    KafkaMetricCalculator own = log.ofGroup(group.name());
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", group.name());
    json.put("protocol", group.protocol());
    json.put("partitions", group.partitions());
    json.put("processed", group.processed());
    json.putAll(values(own, KafkaMetric::isOfGroups));
    json.put("committedLag", annotations.committedLag(group));
    json.put("neverProcessed", group.latency().unprocessed());
    json.put("measuredFromMillis", Duration.ofNanos(group.startUp().measuredFrom()));
    json.put("includesStartUp", group.startUp().isMeasured());
    json.put(
        "peakLagAtMillis",
        Optional.of(group.peakLag())
            .filter(peak -> peak.records() > 0)
            .map(LagSample::time)
            .map(Duration::ofNanos));
    json.put("longestStall", longest(own.stalls()));
    json.put(
        "rebalanceSpans",
        log.rebalances(group).stream().map(each -> rebalance(group, each)).toList());
    return json;
  }

  private Map<String, Object> rebalance(GroupFigures group, Rebalance rebalance) {
    Map<String, Object> json = interval(rebalance.from(), rebalance.to());
    json.put("reason", rebalance.reason());
    json.put("paused", group.pausedBy(rebalance));
    return json;
  }

  private static Map<String, Object> values(
      KafkaMetricCalculator part, Predicate<KafkaMetric> isWanted) {
    Map<String, Object> json = new LinkedHashMap<>();
    Map<String, String> lowerBounds = new LinkedHashMap<>();
    for (KafkaMetric figure : Stream.of(KafkaMetric.values()).filter(isWanted).toList()) {
      String unit = figure.isDuration() ? "Millis" : figure.isRate() ? "PerSecond" : "";
      String name = figure.metric().key() + unit;
      MetricValue value = part.value(figure);
      json.put(name, value.knownAmount().map(amount -> typed(figure, amount)));
      if (value.isLowerBound()) {
        lowerBounds.put(name, value.caveat().orElseThrow());
      }
    }
    json.put("lowerBounds", lowerBounds);
    return json;
  }

  private static Object typed(KafkaMetric figure, double amount) {
    if (figure.isRate()) {
      return amount;
    }
    return figure.isDuration() ? Duration.ofNanos((long) amount) : (Object) (long) amount;
  }

  private Optional<Map<String, Object>> longest(List<PartitionSpan> spans) {
    return KafkaMetricCalculator.longest(spans)
        .map(span -> {
          Map<String, Object> json = new LinkedHashMap<>();
          json.put("partition", span.partition());
          json.putAll(interval(span.from(), span.to()));
          return json;
        });
  }

  private Map<String, Object> interval(long from, long to) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("fromMillis", Duration.ofNanos(from));
    json.put("toMillis", Duration.ofNanos(to));
    json.put("openAtEndOf", log.cutOffBy(from, to));
    return json;
  }
}
