package dev.faultline.cli.record;

import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.LagSample;
import dev.faultline.partitioned.LogFigures.PartitionSpan;
import dev.faultline.partitioned.LogFigures.TopicFigures;
import dev.faultline.partitioned.LogValue;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Writes the figures of a partitioned log into a run's JSON object. */
record LogJson(JsonGenerator json, LogAnalysis log) {
  static void write(JsonGenerator json, RunResult result) {
    result.log().ifPresent(log -> new LogJson(json, log).write());
  }

  private void write() {
    json.writeObjectPropertyStart("log");
    JsonText.strings(json, "promises", log.figures().promises());
    json.writeNumberProperty("acknowledged", log.acknowledged());
    values(log, measure -> true);
    json.writeName("coordinatorLost");
    JsonValues.value(json, log.coordinatorLost());
    longest("longestCoordinatorLeaderless", log.coordinatorLeaderless());
    longest("longestCoordinatorBelowMinInSync", log.coordinatorBelowMinInSync());
    JsonText.objects(json, "topics", log.figures().topics(), this::topic);
    JsonText.objects(json, "groups", log.figures().groups(), this::group);
    json.writeEndObject();
  }

  private void topic(TopicFigures topic) {
    LogAnalysis own = log.ofTopic(topic.name());
    json.writeStringProperty("name", topic.name());
    json.writeNumberProperty("acknowledged", topic.acknowledged());
    values(own, measure -> !measure.isOfGroups());
    longest("longestLeaderless", own.leaderless());
    longest("longestBelowMinInSync", own.belowMinInSync());
  }

  private void group(GroupFigures group) {
    LogAnalysis own = log.ofGroup(group.name());
    json.writeStringProperty("name", group.name());
    json.writeStringProperty("protocol", group.protocol());
    json.writeNumberProperty("partitions", group.partitions());
    json.writeNumberProperty("processed", group.processed());
    values(own, KafkaMetric::isOfGroups);
    JsonText.millis(
        json,
        "peakLagAtMillis",
        Optional.of(group.peakLag()).filter(peak -> peak.records() > 0).map(LagSample::time));
    longest("longestStall", own.stalls());
    JsonText.objects(
        json,
        "rebalanceSpans",
        log.rebalances(group),
        rebalance -> {
          interval(rebalance.from(), rebalance.to());
          json.writeStringProperty("reason", rebalance.reason());
          json.writeNumberProperty("paused", group.pausedBy(rebalance));
        });
  }

  private void values(LogAnalysis part, Predicate<KafkaMetric> isWanted) {
    Map<String, String> lowerBounds = new LinkedHashMap<>();
    for (KafkaMetric measure : Stream.of(KafkaMetric.values()).filter(isWanted).toList()) {
      String name = measure.key() + (measure.isDuration() ? "Millis" : "");
      Optional<LogValue> value = part.value(measure);
      json.writeName(name);
      JsonValues.value(
          json,
          value
              .map(LogValue::amount)
              .map(amount -> measure.isDuration() ? Duration.ofNanos(amount) : amount));
      value.flatMap(LogValue::caveat).ifPresent(why -> lowerBounds.put(name, why));
    }
    json.writeName("lowerBounds");
    JsonValues.value(json, lowerBounds);
  }

  private void longest(String name, List<PartitionSpan> spans) {
    json.writeName(name);
    LogAnalysis.longest(spans).ifPresentOrElse(this::span, json::writeNull);
  }

  private void span(PartitionSpan span) {
    json.writeStartObject();
    json.writeStringProperty("partition", span.partition());
    interval(span.from(), span.to());
    json.writeEndObject();
  }

  private void interval(long from, long to) {
    json.writeNumberProperty("fromMillis", JsonValues.millis(from));
    json.writeNumberProperty("toMillis", JsonValues.millis(to));
    json.writeStringProperty("openAtEndOf", log.cutOffBy(from, to).orElse(null));
  }
}
