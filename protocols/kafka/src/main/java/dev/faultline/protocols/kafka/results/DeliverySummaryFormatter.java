package dev.faultline.protocols.kafka.results;

import dev.faultline.figures.MetricReportSection.Row;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.StartUp;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Words throughput and end-to-end latency. A figure that was not measured is left out. */
record DeliverySummaryFormatter(KafkaMetricCalculator log) {
  private static final int MAX_GROUPS = 3;

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    List<String> rates = new ArrayList<>();
    rate(KafkaMetric.PRODUCED, KafkaMetric.PRODUCED_BYTES, "produced").ifPresent(rates::add);
    rate(KafkaMetric.CONSUMED, KafkaMetric.CONSUMED_BYTES, "consumed").ifPresent(rates::add);
    if (!rates.isEmpty()) {
      rows.add(Row.items("throughput", rates));
    }
    if (log.value(KafkaMetric.END_TO_END_MAX).isMeasured()) {
      rows.add(
          log.figures().groups().size() == 1
              ? Row.items("end-to-end", latency(log))
              : Row.sentences("end-to-end", slowestGroups()));
      List<String> startUp =
          Stream.concat(startUpLeftOut().stream(), startUpMeasured().stream()).toList();
      if (!startUp.isEmpty()) {
        rows.add(Row.sentences("start-up", startUp));
      }
    }
    return rows;
  }

  private Optional<String> startUpLeftOut() {
    List<GroupFigures> groups =
        groupsWith(startUp -> !startUp.isMeasured() && startUp.measuredFrom() > log.warmUp());
    return groups.stream()
        .map(group -> group.startUp().measuredFrom())
        .max(Comparator.naturalOrder())
        .map(from ->
            "left out of consumed and end-to-end: "
                + names(groups)
                + " had caught up by "
                + KafkaSummaryFormatter.moment(from));
  }

  private Optional<String> startUpMeasured() {
    List<GroupFigures> groups = groupsWith(StartUp::isMeasured);
    return groups.stream()
        .map(group -> group.startUp().end())
        .max(Comparator.naturalOrder())
        .map(end -> "included in consumed and end-to-end: " + names(groups) + whyMeasured(end));
  }

  private String whyMeasured(long end) {
    return end >= log.faultsEnd()
        ? " had not caught up when the load ended"
        : " caught up only at "
            + KafkaSummaryFormatter.moment(end)
            + "; raise measure.from, and start faults after it";
  }

  private List<GroupFigures> groupsWith(Predicate<StartUp> condition) {
    return log.figures().groups().stream()
        .filter(group -> condition.test(group.startUp()))
        .toList();
  }

  private String names(List<GroupFigures> groups) {
    if (groups.size() > 1) {
      return NumberFormats.count(groups.size(), "group");
    }
    return log.figures().groups().size() == 1 ? "the group" : "group " + groups.getFirst().name();
  }

  private Optional<String> rate(KafkaMetric records, KafkaMetric bytes, String verb) {
    return log.value(records)
        .knownAmount()
        .map(amount ->
            MetricUnit.COUNT.format(amount)
                + " records/s ("
                + log.value(bytes).text()
                + ") "
                + verb);
  }

  private List<String> slowestGroups() {
    List<GroupFigures> groups = log.groupsBy(KafkaMetric.END_TO_END_P99);
    List<String> lines = new ArrayList<>();
    for (GroupFigures group : groups.subList(0, Math.min(MAX_GROUPS, groups.size()))) {
      KafkaMetricCalculator own = log.ofGroup(group.name());
      lines.add(
          group.name()
              + " ("
              + own.value(KafkaMetric.CONSUMED).text()
              + "): "
              + String.join(" · ", latency(own)));
    }
    if (groups.size() > MAX_GROUPS) {
      lines.add("the slowest " + MAX_GROUPS + " of " + groups.size() + " groups; --json has all");
    }
    return lines;
  }

  private static List<String> latency(KafkaMetricCalculator group) {
    MetricValue max = group.value(KafkaMetric.END_TO_END_MAX);
    if (!max.isMeasured()) {
      return List.of("not measured");
    }
    List<String> items = new ArrayList<>();
    items.add("p50 " + KafkaSummaryFormatter.words(group, KafkaMetric.END_TO_END_P50));
    items.add("p99 " + KafkaSummaryFormatter.words(group, KafkaMetric.END_TO_END_P99));
    items.add("max " + KafkaSummaryFormatter.words(group, KafkaMetric.END_TO_END_MAX));
    max.caveat().ifPresent(items::add);
    return items;
  }
}
