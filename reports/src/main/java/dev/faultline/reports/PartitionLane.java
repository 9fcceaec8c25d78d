package dev.faultline.reports;

import dev.faultline.partitioned.LogFigures.PartitionTimeline;
import dev.faultline.partitioned.LogFigures.ReplicationState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The leaders and in-sync replicas of one partition, as charts show them. */
public record PartitionLane(String name, List<Segment> segments) {
  /** The state of replication, from the worst to the best. */
  public enum Health {
    NO_LEADER,
    BELOW_MIN_ISR,
    UNDER_REPLICATED,
    IN_SYNC
  }

  /**
   * An interval with one leader and one set of in-sync replicas, in virtual nanoseconds.
   *
   * @param labels descriptions, the longest first
   */
  public record Segment(long from, long to, Health health, List<String> labels) {}

  static PartitionLane of(PartitionTimeline partition, long end) {
    List<ReplicationState> states = partition.states();
    List<Segment> segments = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) {
      ReplicationState state = states.get(i);
      long to = i + 1 < states.size() ? states.get(i + 1).from() : end;
      if (state.from() < to) {
        segments.add(new Segment(state.from(), to, health(partition, state), labels(state)));
      }
    }
    return new PartitionLane(partition.name(), segments);
  }

  private static Health health(PartitionTimeline partition, ReplicationState state) {
    if (state.leader().isEmpty()) {
      return Health.NO_LEADER;
    }
    if (state.inSync().size() < partition.minInSync()) {
      return Health.BELOW_MIN_ISR;
    }
    return state.inSync().size() < partition.replicas() ? Health.UNDER_REPLICATED : Health.IN_SYNC;
  }

  private static List<String> labels(ReplicationState state) {
    String leader = state.leader().map(NodeId::name).orElse("no leader");
    String inSync = state.inSync().stream().map(NodeId::name).collect(Collectors.joining(" "));
    return List.of(
        leader + ChartStyle.DOT + "ISR " + (inSync.isEmpty() ? "empty" : inSync), leader);
  }

  /** Returns the total time in a state, from a given time on. */
  long timeIn(Health health, long from) {
    return segments.stream()
        .filter(segment -> segment.health() == health)
        .mapToLong(segment -> Math.max(0, segment.to() - Math.max(from, segment.from())))
        .sum();
  }
}
