package dev.faultline.protocols.kafka.results;

import dev.faultline.figures.Panel;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionTimeline;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.ReplicationState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One partition in a chart, with an interval for each leader and set of in-sync replicas. */
record PartitionLeaderTimeline(String name, List<Panel.Interval> intervals) {
  private static final String IN_SYNC = "all in sync";
  private static final String UNDER_REPLICATED = "under-replicated";
  private static final String BELOW_MIN_ISR = "below min ISR";
  private static final String NO_LEADER = "no leader";

  /** The states of replication, from the best to the worst. */
  static final List<String> STATES = List.of(IN_SYNC, UNDER_REPLICATED, BELOW_MIN_ISR, NO_LEADER);

  static PartitionLeaderTimeline of(PartitionTimeline partition, long end) {
    List<ReplicationState> states = partition.states();
    List<Panel.Interval> intervals = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) {
      ReplicationState state = states.get(i);
      long to = i + 1 < states.size() ? states.get(i + 1).from() : end;
      if (state.from() < to) {
        intervals.add(
            new Panel.Interval(
                partition.name(), health(partition, state), state.from(), to, label(state)));
      }
    }
    return new PartitionLeaderTimeline(partition.name(), intervals);
  }

  private static String health(PartitionTimeline partition, ReplicationState state) {
    if (state.leader().isEmpty()) {
      return NO_LEADER;
    }
    if (state.inSync().size() < partition.minInSync()) {
      return BELOW_MIN_ISR;
    }
    return state.inSync().size() < partition.replicas() ? UNDER_REPLICATED : IN_SYNC;
  }

  private static String label(ReplicationState state) {
    String inSync = state.inSync().stream().map(NodeId::name).collect(Collectors.joining(" "));
    return state.leader().map(NodeId::name).orElse(NO_LEADER)
        + " · ISR "
        + (inSync.isEmpty() ? "empty" : inSync);
  }

  /** Returns the total time in one of the {@link #STATES}, from a given time on. */
  long timeIn(String state, long from) {
    return intervals.stream()
        .filter(interval -> interval.kind().equals(state))
        .mapToLong(interval -> Math.max(0, interval.to() - Math.max(from, interval.from())))
        .sum();
  }
}
