package dev.faultline.protocols.kafka.results;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricAlias.Listing;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The figures of a partitioned log that results list, compare and gate. */
public enum KafkaMetric {
  LOST("lost", "acknowledged records lost"),
  DUPLICATED("duplicated", "duplicates in the log"),
  REORDERED("reordered", "records out of order"),
  ABORTED_VISIBLE("abortedVisible", "aborted records visible"),
  LEADERLESS("leaderless", "longest time without a leader"),
  STALL("stall", "longest consumer stall"),
  LAG("lag", "peak lag"),
  REPROCESSED("reprocessed", "records processed again"),
  SKIPPED("skipped", "records skipped"),
  REBALANCES("rebalances", "rebalances"),
  PAUSED("paused", "most partitions paused by a rebalance"),
  UNASSIGNED("unassigned", "total unassigned partition time"),
  EVICTIONS("evictions", "evictions for a late poll");

  private static final String TOPIC = "topic";
  private static final String GROUP = "group";

  private final String key;
  private final String description;

  KafkaMetric(String key, String description) {
    this.key = key;
    this.description = description;
  }

  /** Returns all metrics of a system: those of the whole, and of each topic and group. */
  public static List<Metric> metrics(List<String> topics, List<String> groups) {
    List<Metric> all = new ArrayList<>();
    for (KafkaMetric figure : values()) {
      all.add(figure.metric());
      (figure.isOfGroups() ? groups : topics).forEach(name -> all.add(figure.metric(name)));
    }
    return all;
  }

  /** Returns the metric of the whole system, which comparisons and sweeps list. */
  public Metric metric() {
    String column = "log_" + name().toLowerCase(Locale.ROOT) + (isDuration() ? "_ms" : "");
    return named(
        MetricAlias.of(KafkaThresholdAlias.KEY)
            .inColumn(column)
            .withLowerBoundsIn("log_lower_bounds")
            .listed(listing(), subjectKind() + "s"));
  }

  /** Returns the metric of one topic or group. */
  Metric metric(String subject) {
    return named(MetricAlias.of(KafkaThresholdAlias.KEY))
        .about(MetricSubject.of(subjectKind(), subject));
  }

  private Metric named(MetricAlias alias) {
    MetricUnit unit = isDuration() ? MetricUnit.NANOSECONDS : MetricUnit.COUNT;
    return new Metric(key, description, unit).aliased(alias);
  }

  /** Returns whether the values are nanoseconds rather than counts. */
  boolean isDuration() {
    return this == LEADERLESS || this == STALL || this == UNASSIGNED;
  }

  /** Returns whether this is a figure of consumer groups rather than of topics. */
  boolean isOfGroups() {
    return switch (this) {
      case LOST, DUPLICATED, REORDERED, ABORTED_VISIBLE, LEADERLESS -> false;
      case STALL, LAG, REPROCESSED, SKIPPED, REBALANCES, PAUSED, UNASSIGNED, EVICTIONS -> true;
    };
  }

  String subjectKind() {
    return isOfGroups() ? GROUP : TOPIC;
  }

  private Listing listing() {
    return switch (this) {
      case LOST, DUPLICATED, LEADERLESS, STALL, LAG, REPROCESSED -> Listing.ALWAYS;
      case REORDERED, ABORTED_VISIBLE, SKIPPED, REBALANCES, PAUSED, UNASSIGNED, EVICTIONS ->
          Listing.UNLESS_ZERO;
    };
  }
}
