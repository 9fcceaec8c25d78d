package dev.faultline.protocols.kafka.results;

import dev.faultline.figures.MetricReportSection.Row;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.LagSample;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the figures of a partitioned log for the terminal and the report page. */
final class KafkaSummaryFormatter {
  private static final int MAX_NAMES = 3;

  /** A smaller difference between the two ways to count lag is not shown. */
  private static final int NOTABLE_RECORDS = 10;

  private final KafkaMetricCalculator log;
  private final KafkaAnnotations annotations;
  private final List<Row> rows = new ArrayList<>();

  private KafkaSummaryFormatter(KafkaMetricCalculator log, KafkaAnnotations annotations) {
    this.annotations = annotations;
    this.log = log;
  }

  /** Returns the answers of a run. Their number does not depend on the size of the system. */
  static List<Row> rows(KafkaMetricCalculator log, KafkaAnnotations annotations) {
    KafkaSummaryFormatter text = new KafkaSummaryFormatter(log, annotations);
    text.rows.add(Row.sentences("promises", log.figures().promises()));
    text.rows.addAll(new DeliverySummaryFormatter(log).rows());
    text.unlessEmpty("producer wait", annotations.producerWaits());
    text.records();
    text.logSize();
    text.partitions();
    text.consumers();
    return List.copyOf(text.rows);
  }

  private void unlessEmpty(String name, List<String> sentences) {
    if (!sentences.isEmpty()) {
      rows.add(Row.sentences(name, sentences));
    }
  }

  /** Formats a figure for a sentence. */
  static String words(KafkaMetricCalculator log, KafkaMetric measure) {
    return words(log, measure, "");
  }

  private static String words(KafkaMetricCalculator log, KafkaMetric measure, String suffix) {
    MetricValue value = log.value(measure);
    return value.isMeasured()
        ? KafkaMetricCalculator.qualify(value, amount(measure, log.amount(measure)) + suffix)
        : "not measured";
  }

  private static String amount(KafkaMetric measure, long amount) {
    if (!measure.isDuration()) {
      return NumberFormats.count(amount);
    }
    return amount == 0 ? "0 s" : NumberFormats.scaledDuration(amount);
  }

  private void records() {
    answer(
        "records lost",
        KafkaMetric.LOST,
        " of "
            + NumberFormats.count(log.acknowledged())
            + " acknowledged"
            + shares(KafkaMetric.LOST),
        // The producer keeps retrying, so more records than successful sends can be acknowledged.
        log.figures().hasTimedOutSends()
            ? List.of("sends that time out may be written later")
            : List.of());
    internalLoss();
    List<String> duplicates = new ArrayList<>();
    count(KafkaMetric.DUPLICATED, " in the log").ifPresent(duplicates::add);
    count(KafkaMetric.REPROCESSED, " processed again").ifPresent(duplicates::add);
    rows.add(Row.items("duplicates", duplicates.isEmpty() ? List.of("not measured") : duplicates));
    unlessZero("reordered", KafkaMetric.REORDERED, " behind a later record of the same producer");
    unlessZero("aborted", KafkaMetric.ABORTED_VISIBLE, " visible as committed");
    skipped();
  }

  private void skipped() {
    if (log.amount(KafkaMetric.SKIPPED) > 0) {
      List<String> items = new ArrayList<>();
      count(KafkaMetric.SKIPPED, " passed over without being processed").ifPresent(items::add);
      if (log.expired() > 0) {
        items.add(NumberFormats.count(log.expired()) + " of them deleted by retention");
      }
      rows.add(Row.items("skipped", items));
    }
  }

  private void internalLoss() {
    List<String> items = new ArrayList<>();
    log.coordinatorLost()
        .forEach((topic, lost) ->
            items.add(NumberFormats.count(lost, "committed record") + " of " + topic));
    if (!items.isEmpty()) {
      rows.add(Row.items("internal loss", items));
    }
  }

  private void unlessZero(String name, KafkaMetric measure, String suffix) {
    if (log.amount(measure) > 0) {
      rows.add(Row.items(name, count(measure, suffix).stream().toList()));
    }
  }

  private Optional<String> count(KafkaMetric measure, String suffix) {
    return log.value(measure)
        .knownAmount()
        .map(any -> words(log, measure, suffix) + shares(measure));
  }

  /** Names the topics or groups that contribute most to a count, if there are several. */
  private String shares(KafkaMetric measure) {
    record Part(String name, long count) {}
    List<Part> all =
        log.parts(measure).stream()
            .map(part -> new Part(part.subject().orElseThrow(), part.amount(measure)))
            .toList();
    List<Part> affected = all.stream().filter(part -> part.count() > 0).toList();
    if (all.size() == 1 || affected.isEmpty()) {
      return "";
    }
    return affected.stream()
        .sorted(Comparator.comparingLong(Part::count).reversed())
        .limit(MAX_NAMES)
        .map(part -> part.name() + ": " + NumberFormats.count(part.count()))
        .collect(Collectors.joining(", ", " (", affected.size() > MAX_NAMES ? ", …)" : ")"));
  }

  private void logSize() {
    KafkaAnnotations.LogSizes sizes = annotations.logSizes();
    if (!sizes.isLimited() && !sizes.hasDeletedSegments()) {
      return;
    }
    Map.Entry<String, Long> fullest =
        Collections.max(sizes.peakBytes().entrySet(), Map.Entry.comparingByValue());
    List<String> items = new ArrayList<>();
    items.add(
        "up to "
            + MetricUnit.BYTES.format((double) fullest.getValue())
            + " on "
            + fullest.getKey());
    if (sizes.isLimited()) {
      items.add("retention.bytes limits each partition");
    }
    if (sizes.hasDeletedSegments()) {
      items.add("without deleted segments, which Kafka by default keeps on disk for 1 min");
    }
    rows.add(Row.items("log size", items));
  }

  private void partitions() {
    List<PartitionSpan> leaderless = log.leaderless();
    answer(
        "no leader",
        KafkaMetric.LEADERLESS,
        place(leaderless),
        log.hidesDisruptedSends()
            ? List.of("a leader counts even if producers cannot reach it")
            : extent(leaderless));
    longest("below min ISR", "", log.belowMinInSync());
    longest("coordinator", "no leader for ", log.coordinatorLeaderless());
    longest("coordinator", "below min ISR for ", log.coordinatorBelowMinInSync());
  }

  private void longest(String name, String prefix, List<PartitionSpan> spans) {
    KafkaMetricCalculator.longest(spans)
        .ifPresent(span -> {
          Optional<String> limit = log.cutOffBy(span);
          List<String> items = new ArrayList<>();
          items.add(
              prefix
                  + (limit.isPresent() ? "at least " : "")
                  + NumberFormats.scaledDuration(span.length())
                  + place(spans));
          items.addAll(extent(spans));
          limit.ifPresent(what -> items.add("not over when the " + what + " ended"));
          rows.add(Row.items(name, items));
        });
  }

  private static String place(List<PartitionSpan> spans) {
    return KafkaMetricCalculator.longest(spans)
        .map(span ->
            " on "
                + span.partition()
                + " from "
                + (span.from() == 0 ? "the start" : moment(span.from())))
        .orElse("");
  }

  private static List<String> extent(List<PartitionSpan> spans) {
    long partitions = spans.stream().map(PartitionSpan::partition).distinct().count();
    if (spans.size() < 2) {
      return List.of();
    }
    return List.of(
        partitions == 1
            ? "the longest of " + NumberFormats.count(spans.size(), "period")
            : "the worst of " + NumberFormats.count(partitions, "affected partition"));
  }

  private void consumers() {
    if (log.figures().groups().isEmpty()) {
      rows.add(Row.items("consumers", List.of("none, so no stall and no lag")));
      return;
    }
    answer("longest stall", KafkaMetric.STALL, place(log.stalls()), worstGroup(KafkaMetric.STALL));
    GroupFigures worst = log.groupsBy(KafkaMetric.LAG).getFirst();
    LagSample peak = worst.peakLag();
    boolean isOfStartUp = peak.time() < worst.startUp().measuredFrom();
    answer(
        "peak lag",
        KafkaMetric.LAG,
        NumberFormats.plural(peak.records(), " record", " records")
            + (peak.records() == 0
                ? ""
                : " at " + moment(peak.time()) + (isOfStartUp ? ", in the start-up" : "")),
        Stream.concat(worstGroup(KafkaMetric.LAG).stream(), committedLag(peak).stream()).toList());
    if (log.amount(KafkaMetric.REBALANCES) > 0 || log.amount(KafkaMetric.UNASSIGNED) > 0) {
      rebalances();
    }
    unlessZero("evictions", KafkaMetric.EVICTIONS, " for exceeding max.poll.interval.ms");
  }

  private Optional<String> committedLag(LagSample peak) {
    return Optional.of(annotations.highestCommittedLag(log.figures().groups()))
        .filter(lag -> lag - peak.records() > Math.max(NOTABLE_RECORDS, peak.records() / 4))
        .map(lag ->
            NumberFormats.count(lag) + " from the committed offsets, as Kafka's tools count");
  }

  private List<String> worstGroup(KafkaMetric measure) {
    List<GroupFigures> groups = log.groupsBy(measure);
    return groups.size() == 1 || log.amount(measure) == 0
        ? List.of()
        : List.of("group " + groups.getFirst().name() + ", the worst of " + groups.size());
  }

  private void rebalances() {
    List<GroupFigures> groups = log.groupsBy(KafkaMetric.PAUSED);
    GroupFigures worst = groups.getFirst();
    long late =
        groups.stream()
            .flatMap(group -> log.rebalances(group).stream())
            .filter(each -> each.from() >= log.faultsEnd())
            .count();
    List<String> items = new ArrayList<>();
    items.add(
        NumberFormats.count(log.amount(KafkaMetric.REBALANCES))
            + shares(KafkaMetric.REBALANCES)
            + (late == 0
                ? ""
                : ", " + NumberFormats.count(late) + " of them in the recovery phase"));
    if (log.amount(KafkaMetric.PAUSED) > 0) {
      items.add(
          "paused up to "
              + NumberFormats.count(log.amount(KafkaMetric.PAUSED))
              + " of "
              + NumberFormats.count(worst.partitions(), "partition")
              + " ("
              + (groups.size() == 1 ? "" : worst.name() + ", ")
              + worst.protocol()
              + ")");
    }
    items.add(words(log, KafkaMetric.UNASSIGNED, " unassigned") + ", summed over partitions");
    rows.add(Row.items("rebalances", items));
  }

  /** Adds a figure with its caveat, or the reason that it has no value. */
  private void answer(String name, KafkaMetric measure, String suffix, List<String> details) {
    List<String> items = new ArrayList<>();
    MetricValue value = log.value(measure);
    if (value.isMeasured()) {
      items.add(words(log, measure, suffix));
      items.addAll(details);
      value.caveat().ifPresent(items::add);
    } else {
      items.add("not measured: " + value.caveat().orElseThrow());
    }
    rows.add(Row.items(name, items));
  }

  static String moment(long nanos) {
    return NumberFormats.plain(Math.floor(nanos / 1e7) / 100) + " s";
  }
}
