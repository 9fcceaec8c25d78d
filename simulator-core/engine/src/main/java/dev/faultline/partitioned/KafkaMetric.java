package dev.faultline.partitioned;

import java.util.List;
import java.util.Map;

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

  private final String key;
  private final String description;

  KafkaMetric(String key, String description) {
    this.key = key;
    this.description = description;
  }

  /** Returns the name used in scenarios and files. */
  public String key() {
    return key;
  }

  public String description() {
    return description;
  }

  /** Returns whether the values are nanoseconds rather than counts. */
  public boolean isDuration() {
    return this == LEADERLESS || this == STALL || this == UNASSIGNED;
  }

  /** Returns whether this is a figure of consumer groups rather than of topics. */
  public boolean isOfGroups() {
    return switch (this) {
      case LOST, DUPLICATED, REORDERED, ABORTED_VISIBLE, LEADERLESS -> false;
      case STALL, LAG, REPROCESSED, SKIPPED, REBALANCES, PAUSED, UNASSIGNED, EVICTIONS -> true;
    };
  }

  /** Returns the figures for a table of runs: the main ones, and the others unless always 0. */
  public static List<KafkaMetric> worthShowing(List<? extends Map<KafkaMetric, LogValue>> runs) {
    return runs.stream()
        .flatMap(run -> run.entrySet().stream())
        .filter(each -> each.getKey().isAlwaysShown() || each.getValue().amount() > 0)
        .map(Map.Entry::getKey)
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isAlwaysShown() {
    return switch (this) {
      case LOST, DUPLICATED, LEADERLESS, STALL, LAG, REPROCESSED -> true;
      case REORDERED, ABORTED_VISIBLE, SKIPPED, REBALANCES, PAUSED, UNASSIGNED, EVICTIONS -> false;
    };
  }
}
