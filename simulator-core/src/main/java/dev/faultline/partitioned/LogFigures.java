package dev.faultline.partitioned;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What a run of a partitioned log measured. Times are virtual nanoseconds. Counts and timelines
 * cover the whole run, with its warm-up and recovery phase.
 *
 * @param promises what the settings guarantee and what they do not, one sentence each
 * @param partitions those of the users' topics first, then the internal ones
 */
public record LogFigures(
    List<String> promises,
    List<TopicFigures> topics,
    List<PartitionTimeline> partitions,
    List<GroupFigures> groups) {

  public LogFigures {
    promises = List.copyOf(promises);
    topics = List.copyOf(topics);
    partitions = List.copyOf(partitions);
    groups = List.copyOf(groups);
  }

  /**
   * The records of a topic, counted in the logs of the last leaders when the run ends.
   *
   * @param acknowledged records whose write, or transaction, was confirmed to the producer
   * @param lost acknowledged records that are missing, or belong to an aborted transaction
   * @param duplicated copies of a record after the first
   * @param reordered records that follow a later record of their producer in their partition
   * @param abortedVisible records that are committed although their producer aborted them
   */
  public record TopicFigures(
      String name,
      long acknowledged,
      long lost,
      long duplicated,
      long reordered,
      long abortedVisible) {}

  /**
   * The leaders and in-sync replicas of a partition.
   *
   * @param name such as {@code orders-0}
   * @param isInternal whether it stores the state of a coordinator
   * @param states in order of time, the first at 0
   */
  public record PartitionTimeline(
      String name, boolean isInternal, int replicas, int minInSync, List<ReplicationState> states) {
    public PartitionTimeline {
      states = List.copyOf(states);
    }
  }

  /**
   * The state of a partition from a time on.
   *
   * @param leader empty unless the controller's choice is running and has taken over
   * @param inSync the in-sync replicas, as the controller records them
   */
  public record ReplicationState(long from, Optional<NodeId> leader, List<NodeId> inSync) {
    public ReplicationState {
      inSync = List.copyOf(inSync);
    }
  }

  /**
   * The progress of a consumer group.
   *
   * @param protocol {@code eager}, {@code cooperative} or {@code KIP-848}
   * @param partitions how many partitions the group consumes
   * @param processed records that were processed at least once
   * @param reprocessed the times that a record was processed again
   * @param skipped records that the group moved past without processing them
   * @param lag the highest number of committed records that waited, for each short interval
   * @param peakLag the highest lag after the warm-up
   * @param longestStall the longest time after the warm-up in which records of a partition waited
   *     and none was processed; the wait for the partition's first assignment does not count
   * @param unassigned the times in which a partition had no running owner, after its first one
   * @param rebalances from each change of membership until the assignment was complete again
   */
  public record GroupFigures(
      String name,
      String protocol,
      int partitions,
      long processed,
      long reprocessed,
      long skipped,
      List<LagSample> lag,
      LagSample peakLag,
      Optional<PartitionSpan> longestStall,
      List<PartitionSpan> unassigned,
      List<Rebalance> rebalances) {
    public GroupFigures {
      lag = List.copyOf(lag);
      unassigned = List.copyOf(unassigned);
      rebalances = List.copyOf(rebalances);
    }
  }

  /** The lag of a group, which holds until the next sample. */
  public record LagSample(long time, long records) {}

  /** An interval that concerns one partition. It is cut off at the end of the run. */
  public record PartitionSpan(String partition, long from, long to) {}

  /**
   * A rebalance; the first one forms the group.
   *
   * @param reason such as {@code r2 joined}
   */
  public record Rebalance(long from, long to, String reason) {}
}
