package dev.faultline.protocols.kafka;

import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Membership;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;

/** What controllers, brokers, producers and consumers report. */
public sealed interface KafkaFact extends Fact {
  /** A fact about the replicas of one partition. */
  sealed interface ReplicationFact extends KafkaFact {
    TopicPartition partition();
  }

  /** A fact about one consumer group. */
  sealed interface GroupFact extends KafkaFact {
    String group();
  }

  record ControllerActivated() implements KafkaFact {
    @Override
    public String describe() {
      return "became the active controller";
    }
  }

  record BrokerSessionExpired(NodeId suspect) implements KafkaFact, Detection {
    @Override
    public String describe() {
      return "expired the session of " + suspect;
    }
  }

  /** A committed change. A controller that replays its log may report it again. */
  record PartitionChanged(TopicPartition partition, PartitionState state)
      implements ReplicationFact {
    @Override
    public String describe() {
      return "recorded "
          + state.leader().map(leader -> "leader " + leader).orElse("no leader")
          + " for "
          + partition
          + " in epoch "
          + state.leaderEpoch()
          + ", with ISR "
          + state.isr()
          + (state.elr().isEmpty() ? "" : " and eligible replicas " + state.elr());
    }
  }

  /**
   * The replicas of a partition from a partition epoch on; precedes its {@link PartitionChanged}.
   */
  record ReplicasAssigned(TopicPartition partition, int partitionEpoch, List<NodeId> replicas)
      implements KafkaFact {
    public ReplicasAssigned {
      replicas = List.copyOf(replicas);
    }

    @Override
    public String describe() {
      return "assigned " + partition + " to " + replicas;
    }
  }

  /** An admin command has added or removed brokers. The members are all servers that matter. */
  record BrokersChanged(long position, List<NodeId> members) implements KafkaFact, Membership {
    public BrokersChanged {
      members = List.copyOf(members);
    }

    @Override
    public int core() {
      return members.size();
    }

    @Override
    public String describe() {
      return "changed the servers to " + members;
    }
  }

  record BrokerRegistered(long epoch) implements KafkaFact {
    @Override
    public String describe() {
      return "registered with broker epoch " + epoch;
    }
  }

  record ShutDownCleanly() implements KafkaFact {
    @Override
    public String describe() {
      return "flushed its logs and shut down";
    }
  }

  record LogRecovered(TopicPartition partition, LogPosition end, boolean blankDisk)
      implements ReplicationFact {
    @Override
    public String describe() {
      return "recovered " + partition + " up to offset " + end.offset();
    }
  }

  record BecameLeader(TopicPartition partition, int epoch) implements ReplicationFact {
    @Override
    public String describe() {
      return "became leader of " + partition + " in epoch " + epoch;
    }
  }

  /** Makes the leader of the cluster's first partition the fault target {@code leader}. */
  record LeadsFirstPartition(long term) implements KafkaFact, Leadership {
    @Override
    public String role() {
      return describe();
    }

    @Override
    public String describe() {
      return "leads the first partition in epoch " + term;
    }
  }

  record Appended(TopicPartition partition, LogEntry entry) implements ReplicationFact {
    @Override
    public String describe() {
      Marker marker = entry.batch().marker();
      String what =
          marker == null ? "" : marker.commit() ? "a commit marker at " : "an abort marker at ";
      return "appended "
          + what
          + offsets(entry.baseOffset(), entry.endOffset())
          + " to "
          + partition
          + " in epoch "
          + entry.leaderEpoch();
    }
  }

  record Replicated(TopicPartition partition, LogPosition end) implements ReplicationFact {
    @Override
    public String describe() {
      return "replicated " + partition + " up to offset " + end.offset();
    }
  }

  record Truncated(TopicPartition partition, LogPosition end) implements ReplicationFact {
    @Override
    public String describe() {
      return "truncated " + partition + " to offset " + end.offset();
    }
  }

  /** The leader raised the high watermark. */
  record Committed(TopicPartition partition, int epoch, LogPosition end)
      implements ReplicationFact {
    @Override
    public String describe() {
      return "committed " + partition + " up to offset " + end.offset() + " in epoch " + epoch;
    }
  }

  record SegmentsDeleted(TopicPartition partition, long logStartOffset) implements ReplicationFact {
    @Override
    public String describe() {
      return "deleted the segments of " + partition + " below offset " + logStartOffset;
    }
  }

  /** The application passed a record to its producer. Reported only if a group reads the topic. */
  record SendInvoked(TopicPartition partition, Data record) implements SilentFact {}

  /** The application learned that a send has certainly failed, or aborted it on purpose. */
  record SendRejected(boolean isIntended) implements SilentFact {}

  /** A batch was completed over a second later than its linger time explains. */
  record BatchDelayed(TopicPartition partition, long waitedNanos) implements SilentFact {}

  /** A send has waited this long for {@code buffer.memory}. */
  record SendBlocked(long waitedNanos) implements SilentFact {}

  /**
   * Ending a transaction, or initializing a producer, succeeded only after {@code max.block.ms}.
   */
  record TransactionCallOverdue() implements SilentFact {}

  /** A batch was closed at {@code max.message.bytes}, where Kafka's would grow and be refused. */
  record BatchCut(TopicPartition partition) implements SilentFact {}

  /**
   * The records that one of the reporter's connections carried within a second.
   *
   * @param isProduced whether they were sent to the broker, and not fetched from it
   * @param fastestResponseNanos an upper bound of the round trip in that second
   */
  record BytesCarried(NodeId broker, boolean isProduced, long bytes, long fastestResponseNanos)
      implements SilentFact {
    public static final long INTERVAL_NANOS = 1_000_000_000;
  }

  /** A batch lost its connection after {@code request.timeout.ms}, while the buffer was full. */
  record TimedOutWithFullBuffer() implements SilentFact {}

  /** A coordinator has to write a marker to a partition that has no leader. */
  record MarkerAwaitsLeader(TopicPartition partition) implements SilentFact {}

  /** A broker's disk is slow, so its appends take time. */
  record AppendsSlowed(long nanos) implements SilentFact {}

  /** A broker's disk is slow, and an append waits for its flush. */
  record FlushesSlowed() implements SilentFact {}

  /** A send succeeded. With {@code acks=0} its position is unknown, and given as the start. */
  record Acknowledged(TopicPartition partition, LogPosition end, RecordBatch batch)
      implements KafkaFact {
    @Override
    public String describe() {
      return end.equals(LogPosition.START)
          ? "sent a batch to " + partition + " without waiting for a response"
          : "got an acknowledgement for "
              + offsets(end.offset() - batch.size(), end.offset())
              + " of "
              + partition;
    }
  }

  /** A producer gave up on a batch that it had sent. */
  record SendFailed(TopicPartition partition, ProducerEpoch producer) implements KafkaFact {
    @Override
    public String describe() {
      return "gave up on a batch for " + partition;
    }
  }

  record CommitRequested(ProducerEpoch producer) implements KafkaFact {
    @Override
    public String describe() {
      return "asked to commit its transaction in producer epoch " + producer.epoch();
    }
  }

  /** How a transaction ended, as far as its producer knows. */
  enum TransactionOutcome {
    COMMITTED,
    ABORTED,
    UNKNOWN
  }

  record TransactionEnded(ProducerEpoch producer, TransactionOutcome outcome) implements KafkaFact {
    @Override
    public String describe() {
      return "ended its transaction in producer epoch "
          + producer.epoch()
          + " as "
          + outcome.name().toLowerCase(Locale.ROOT);
    }
  }

  record TransactionTimedOut(String transactionalId) implements KafkaFact {
    @Override
    public String describe() {
      return "aborted the transaction of " + transactionalId + " after its timeout";
    }
  }

  /** The coordinator that leads this partition of the transaction log refuses an EndTxn. */
  record EndTxnRefused(TopicPartition partition, int coordinatorEpoch, ProducerEpoch producer)
      implements SilentFact {}

  record MemberSessionExpired(String group, NodeId suspect) implements GroupFact, Detection {
    @Override
    public String describe() {
      return "expired the session of " + suspect + " in " + group;
    }
  }

  record RebalanceStarted(String group, String reason) implements GroupFact {
    @Override
    public String describe() {
      return "began to rebalance " + group + " because " + reason;
    }
  }

  record RebalanceCompleted(String group, int generation) implements GroupFact {
    @Override
    public String describe() {
      return "completed the assignment of " + group + " in generation " + generation;
    }
  }

  /** From now on the consumer owns exactly these partitions. */
  record Assigned(String group, int generation, List<TopicPartition> partitions)
      implements GroupFact {
    public Assigned {
      partitions = List.copyOf(partitions);
    }

    @Override
    public String describe() {
      return partitions.isEmpty()
          ? "owns no partition"
          : "owns " + partitions + " in generation " + generation;
    }
  }

  record PollIntervalExceeded(String group) implements GroupFact {
    @Override
    public String describe() {
      return "exceeded max.poll.interval.ms";
    }
  }

  /** The application has processed the records of one batch from an offset up to a position. */
  record Processed(String group, TopicPartition partition, long from, LogPosition end)
      implements GroupFact {
    @Override
    public String describe() {
      return "processed " + offsets(from, end.offset()) + " of " + partition;
    }
  }

  /** Whether a client has incomplete sends, or records that wait for its processing thread. */
  record WorkPending(boolean pending) implements SilentFact {}

  /**
   * A coordinator answered with offset 0 for a partition that has no committed offset.
   *
   * @param existedBefore whether the group has run from the start, so that it is taken for an old
   *     one
   */
  record OffsetZeroAssumed(String group, TopicPartition partition, boolean existedBefore)
      implements SilentFact {}

  /** The application's own commit failed, where Kafka's {@code commitSync} throws. */
  record CommitSyncFailed() implements SilentFact {}

  /** A static member could not join, because its instance id still belongs to its predecessor. */
  record InstanceIdRefused() implements SilentFact {}

  /** A consumer starts at the group's committed offset. */
  record Resumed(String group, TopicPartition partition, long offset) implements GroupFact {
    @Override
    public String describe() {
      return offset == GroupOffset.NONE
          ? "found no committed offset for " + partition
          : "resumed " + partition + " at offset " + offset;
    }
  }

  /** A consumer's position was not in the leader's log. */
  record PositionReset(String group, TopicPartition partition, long from, long to)
      implements GroupFact {
    @Override
    public String describe() {
      return from == GroupOffset.NONE
          ? "began " + partition + " at offset " + to
          : "reset its position in " + partition + " from offset " + from + " to " + to;
    }
  }

  private static String offsets(long from, long until) {
    return until == from + 1 ? "offset " + from : "offsets " + from + " to " + (until - 1);
  }
}
