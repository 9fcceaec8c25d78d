package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.Replicated;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.KafkaFact.SegmentsDeleted;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.history.AppendedBatchHistory;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.Objects;
import java.util.function.Consumer;

/** The batches of one partition below its high watermark. */
final class CommittedLog {
  private final Consumer<LogEntry> onCommitted;
  private final AppendedBatchHistory tree = new AppendedBatchHistory();
  private final NodeIdMap<LogPosition> replicaEnds = new NodeIdMap<>();
  private LogPosition committed = LogPosition.START;
  private int commitEpoch;
  private long deletedBefore;

  // The latest leader.
  private int leaderEpoch;
  private LogPosition leaderEnd = LogPosition.START;

  private boolean hasLostRecords;

  CommittedLog(Consumer<LogEntry> onCommitted) {
    this.onCommitted = onCommitted;
  }

  void on(ReplicationFact fact, NodeId broker) {
    switch (fact) {
      case Appended appended -> appended(appended.entry(), broker);
      case Replicated replicated -> replicaEnds.put(broker, replicated.end());
      case Truncated truncated -> replicaEnds.put(broker, truncated.end());
      case LogRecovered recovered -> replicaEnds.put(broker, recovered.end());
      case BecameLeader leader -> elected(leader.epoch(), broker);
      case Committed commit -> committed(commit);
      case PartitionChanged change -> {}
      case SegmentsDeleted deletion ->
          deletedBefore = Math.max(deletedBefore, deletion.logStartOffset());
    }
    hasLostRecords |= commitEpoch < leaderEpoch && !tree.contains(leaderEnd, committed);
  }

  private void appended(LogEntry entry, NodeId broker) {
    hasLostRecords |= !tree.add(entry);
    replicaEnds.put(broker, entry.end());
    if (entry.leaderEpoch() == leaderEpoch) {
      leaderEnd = entry.end();
    }
  }

  private void elected(int epoch, NodeId broker) {
    if (epoch > leaderEpoch) {
      leaderEpoch = epoch;
      leaderEnd = Objects.requireNonNullElse(replicaEnds.get(broker), LogPosition.START);
    }
  }

  private void committed(Committed commit) {
    if (hasLostRecords || tree.contains(committed, commit.end())) {
      return;
    }
    if (tree.contains(commit.end(), committed)) {
      tree.forEach(committed.offset(), commit.end(), onCommitted);
      committed = commit.end();
      commitEpoch = commit.epoch();
    } else {
      hasLostRecords = true;
    }
  }

  /** Returns whether a leader lacked committed batches. No further ones are passed on then. */
  boolean hasLostRecords() {
    return hasLostRecords;
  }

  /** Returns whether retention has deleted an offset on any replica. */
  boolean isDeleted(long offset) {
    return offset >= 0 && offset < deletedBefore;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  boolean isFullyCommitted() {
    return leaderEnd.offset() == committed.offset();
  }
}
