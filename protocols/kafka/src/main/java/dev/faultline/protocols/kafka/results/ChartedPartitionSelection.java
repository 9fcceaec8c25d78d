package dev.faultline.protocols.kafka.results;

import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Selects the partitions and groups that charts have room for, and says what it left out. */
record ChartedPartitionSelection(KafkaMetricCalculator log) {
  private static final int MAX_PARTITIONS = 16;
  private static final int MAX_INTERNAL = 4;
  private static final int MAX_GROUPS = 4;

  /** Returns the most affected partitions in their original order, the internal ones last. */
  List<PartitionLeaderTimeline> lanes() {
    return Stream.concat(lanes(false, MAX_PARTITIONS), lanes(true, MAX_INTERNAL)).toList();
  }

  private Stream<PartitionLeaderTimeline> lanes(boolean areInternal, int most) {
    List<PartitionLeaderTimeline> all =
        log.partitions(areInternal)
            .map(each -> PartitionLeaderTimeline.of(each, log.end()))
            .toList();
    // The partition that the summary names is always shown.
    String named =
        KafkaMetricCalculator.longest(areInternal ? log.coordinatorLeaderless() : log.leaderless())
            .map(PartitionSpan::partition)
            .orElse("");
    Comparator<PartitionLeaderTimeline> order =
        Comparator.comparing(lane -> !lane.name().equals(named));
    for (String state : PartitionLeaderTimeline.STATES.reversed()) {
      order = order.thenComparingLong(lane -> -lane.timeIn(state, log.warmUp()));
    }
    List<String> shown =
        all.stream().sorted(order).limit(most).map(PartitionLeaderTimeline::name).toList();
    return all.stream().filter(lane -> shown.contains(lane.name()));
  }

  /** Returns whether a partition of a user's topic has no lane. */
  boolean omitsPartitions() {
    return log.partitions(false).count() > MAX_PARTITIONS;
  }

  String aboutLanes() {
    long internal = log.partitions(true).count();
    return about(log.partitions(false).count(), MAX_PARTITIONS, "partition")
        + (internal == 0 ? "" : " and " + about(internal, MAX_INTERNAL, "internal one"));
  }

  /** Returns the groups with the highest lag, and the one with the longest stall. */
  List<GroupFigures> groups() {
    return Stream.concat(
            log.groupsBy(KafkaMetric.STALL).stream().limit(1),
            log.groupsBy(KafkaMetric.LAG).stream())
        .distinct()
        .limit(MAX_GROUPS)
        .toList();
  }

  boolean omitsGroups() {
    return log.figures().groups().size() > MAX_GROUPS;
  }

  String aboutGroups() {
    return about(log.figures().groups().size(), MAX_GROUPS, "group");
  }

  private static String about(long count, int most, String noun) {
    return (count > most ? "the " + most + " most affected of " : "")
        + NumberFormats.count(count, noun);
  }
}
