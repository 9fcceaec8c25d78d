package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.ReplicasAssigned;
import dev.faultline.protocols.kafka.KafkaFact.Replicated;
import dev.faultline.protocols.kafka.KafkaFact.ReplicationFact;
import dev.faultline.protocols.kafka.KafkaFact.SegmentsDeleted;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.history.AppendedBatchHistory;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the replicas of one partition, after the invariants of Vanlightly's specification of
 * KIP-966. It decides from crashes and settings whether an election may lose committed records.
 */
final class ReplicationChecker {
  private static final class ReplicaState {
    final NodeId broker;
    LogPosition end = LogPosition.START;
    boolean registered = true;
    boolean isAssigned;
    @Nullable Sighting lastRecovery;

    /** Its latest removal from the ISR. */
    @Nullable Sighting leftIsr;

    // What has happened since the replica last joined the ISR.
    boolean shutDownUncleanly;
    boolean lostRecords;

    ReplicaState(NodeId broker) {
      this.broker = broker;
    }
  }

  final AppendedBatchHistory tree = new AppendedBatchHistory();
  LogPosition committed = LogPosition.START;
  long logStartOffset;

  /** Whether committed records were lost as the settings allow, which voids further promises. */
  boolean hasLostCommitted;

  private final TopicPartition partition;
  private final ResolvedTopicConfig topic;
  private final boolean hasElr;
  private final KafkaInvariants invariants;
  private final Consumer<LogEntry> onCommitted;
  private final List<ReplicaState> replicas;
  private final Map<Integer, Sighting> leaders = new HashMap<>();
  private PartitionState state;
  private @Nullable Sighting lastCommit;

  /** The epoch of the latest election that was allowed to lose committed records. */
  private int uncleanEpoch;

  private int latestLeaderEpoch;
  private int assignedIn;

  ReplicationChecker(
      KafkaClusterSetup setup,
      TopicPartition partition,
      KafkaInvariants invariants,
      Consumer<LogEntry> onCommitted) {
    this.partition = partition;
    this.topic = setup.layout().topic(partition);
    this.hasElr = setup.broker().hasEligibleLeaderReplicas();
    this.invariants = invariants;
    this.onCommitted = onCommitted;
    this.replicas =
        setup.layout().possibleReplicas(partition).stream().map(ReplicaState::new).toList();
    setup.layout().replicas(partition).forEach(broker -> replica(broker).isAssigned = true);
    this.state = setup.layout().initialImage().partition(partition);
  }

  void on(ReplicationFact fact, NodeId node) {
    switch (fact) {
      case Appended appended -> appended(replica(node), appended.entry());
      case Replicated replicated -> extend(replica(node), replicated.end());
      case Committed commit -> committed(commit, invariants.sighting());
      case PartitionChanged change -> changed(change.state(), invariants.sighting());
      case BecameLeader leader -> elected(replica(node), leader.epoch(), invariants.sighting());
      case LogRecovered recovery -> recovered(replica(node), recovery, invariants.sighting());
      case SegmentsDeleted deletion ->
          logStartOffset = Math.max(logStartOffset, deletion.logStartOffset());
      case Truncated truncation -> {
        replica(node).end = truncation.end();
        checkCandidates();
      }
    }
  }

  /** A removed replica deletes its log, which an old leader may have counted as a copy. */
  void assigned(ReplicasAssigned assignment) {
    if (assignment.partitionEpoch() > assignedIn) {
      assignedIn = assignment.partitionEpoch();
      for (ReplicaState replica : replicas) {
        boolean stays = assignment.replicas().contains(replica.broker);
        replica.lostRecords |= replica.isAssigned && !stays;
        replica.isAssigned = stays;
      }
    }
  }

  void stopped(NodeId broker, boolean cleanly) {
    replica(broker).registered = false;
    replica(broker).shutDownUncleanly |= !cleanly;
  }

  void registered(NodeId broker) {
    replica(broker).registered = true;
    checkCandidates();
  }

  private void appended(ReplicaState leader, LogEntry entry) {
    if (tree.add(entry)) {
      extend(leader, entry.end());
    } else {
      invariants.logMatching.violated(
          ViolationMessage.of(
              "the log of %s has diverged within leader epoch %s: an appended batch does not continue that epoch's earlier records",
              partition, entry.leaderEpoch()));
    }
  }

  private void extend(ReplicaState replica, LogPosition end) {
    if (!tree.contains(end, replica.end)) {
      invariants.logMatching.violated(
          replica.broker
              + " extended its log of "
              + partition
              + ", which differs from the leader's at offset "
              + tree.commonPrefix(end, replica.end).offset());
    }
    replica.end = end;
  }

  private void recovered(ReplicaState replica, LogRecovered recovery, Sighting sighting) {
    replica.lastRecovery = sighting;
    boolean hadToFlush =
        topic.flushMessages() == 1
            && !recovery.blankDisk()
            && state.isr().contains(replica.broker)
            && !replica.lostRecords;
    replica.lostRecords |= !tree.contains(recovery.end(), replica.end);
    replica.end = recovery.end();
    if (hadToFlush && isCommittedProtected() && !tree.contains(replica.end, committed)) {
      invariants.committedIsReplicated.violated(
          lastCommit,
          ViolationMessage.of(
              "%s lost committed records of %s in a restart, although flush.messages=1 requires them to be on disk",
              replica.broker, partition));
    }
  }

  private void changed(PartitionState next, Sighting sighting) {
    if (next.partitionEpoch() <= state.partitionEpoch()) {
      return;
    }
    boolean isElection = next.leaderEpoch() > state.leaderEpoch();
    if (isElection && next.leader().map(this::replica).filter(this::mayLoseCommitted).isPresent()) {
      uncleanEpoch = next.leaderEpoch();
    }
    for (ReplicaState replica : replicas) {
      boolean joins =
          next.isr().contains(replica.broker)
              && (!state.isr().contains(replica.broker) || state.leader().isEmpty());
      if (state.isr().contains(replica.broker) && !next.isr().contains(replica.broker)) {
        replica.leftIsr = sighting;
      }
      if (joins && replica.registered) {
        replica.shutDownUncleanly = false;
        replica.lostRecords = false;
      }
    }
    state = next;
    checkCandidates();
  }

  /** Returns whether the settings make no promise for the election of this replica. */
  private boolean mayLoseCommitted(ReplicaState elected) {
    if (topic.uncleanElection() && !isCandidate(elected)) {
      return true;
    }
    return elected.lostRecords
        && (hasElr
            ? replicas.stream().filter(each -> each.isAssigned && each.shutDownUncleanly).count()
                    >= topic.minInSync()
                && !isCandidate(elected)
            : isLastInIsr(elected));
  }

  private void elected(ReplicaState leader, int epoch, Sighting sighting) {
    Sighting other = leaders.put(epoch, sighting);
    if (other != null) {
      invariants.oneLeaderPerEpoch.violated(
          other, ViolationMessage.of("%s had two leader elections in epoch %s", partition, epoch));
    }
    if (!isCommittedProtected() && epoch >= uncleanEpoch && !tree.contains(leader.end, committed)) {
      hasLostCommitted = true;
      committed = tree.commonPrefix(leader.end, committed);
    }
    latestLeaderEpoch = Math.max(latestLeaderEpoch, epoch);
    checkCandidates();
  }

  /** Returns false between an unclean election and the start of the leader that it chose. */
  private boolean isCommittedProtected() {
    return latestLeaderEpoch >= uncleanEpoch;
  }

  private void committed(Committed commit, Sighting sighting) {
    if (tree.contains(committed, commit.end())) {
      return;
    }
    boolean continues = tree.contains(commit.end(), committed);
    if (commit.epoch() < uncleanEpoch && (isCommittedProtected() || !continues)) {
      hasLostCommitted = true;
      return;
    }
    if (!continues) {
      invariants.candidateCompleteness.violated(
          lastCommit,
          ViolationMessage.of("two diverging logs of %s were both committed", partition));
      return;
    }
    tree.forEach(committed.offset(), commit.end(), onCommitted);
    committed = commit.end();
    lastCommit = sighting;
    checkCandidates();
    checkMinInSync();
  }

  private void checkMinInSync() {
    int copies = 0;
    for (ReplicaState replica : replicas) {
      copies += replica.lostRecords || tree.contains(replica.end, committed) ? 1 : 0;
    }
    if (copies < topic.minInSync() && isCommittedProtected()) {
      invariants.committedIsReplicated.violated(
          partition
              + " was committed with "
              + copies
              + " of the "
              + topic.minInSync()
              + " copies that min.insync.replicas demands");
    }
  }

  private void checkCandidates() {
    for (ReplicaState replica : replicas) {
      if (!tree.contains(replica.end, committed)
          && isCommittedProtected()
          && replica.registered
          && isCandidate(replica)
          && !(replica.lostRecords && isLastInIsr(replica))) {
        Sighting cause =
            replica.lostRecords && replica.lastRecovery != null
                ? replica.lastRecovery
                : invariants.sighting();
        invariants.candidateCompleteness.violated(
            Stream.of(replica.leftIsr, lastCommit, cause)
                .filter(Objects::nonNull)
                .distinct()
                .toList(),
            replica.broker
                + (state.isLedBy(replica.broker) ? " was elected for " : " can be elected for ")
                + partition
                + ", but lacks the committed record at offset "
                + tree.commonPrefix(replica.end, committed).offset());
      }
    }
  }

  private boolean isCandidate(ReplicaState replica) {
    return state.isr().contains(replica.broker) || state.elr().contains(replica.broker);
  }

  /** Without eligible leader replicas, the last replica standing is trusted whatever it lost. */
  private boolean isLastInIsr(ReplicaState replica) {
    return !hasElr && state.isr().equals(List.of(replica.broker));
  }

  /** Reports a replica that is out of sync; coordinators keep appending, so theirs may trail. */
  void checkCaughtUp() {
    // After a loss, a leader can bring back records below its old high watermark without a commit.
    LogPosition goal =
        state
            .leader()
            .filter(any -> hasLostCommitted)
            .map(leader -> replica(leader).end)
            .orElse(committed);
    for (ReplicaState replica : replicas) {
      if (replica.isAssigned
          && (!replica.registered
              || state.leader().isEmpty()
              || !state.isr().contains(replica.broker)
              || !(topic.isInternal() || replica.end.equals(goal)))) {
        invariants.catchesUp.violated(
            ViolationMessage.of(
                "after the faults ended, the replica of %s on %s is still not in sync, or still has uncommitted records",
                partition, replica.broker));
        return;
      }
    }
  }

  private ReplicaState replica(NodeId broker) {
    for (ReplicaState replica : replicas) {
      if (replica.broker.equals(broker)) {
        return replica;
      }
    }
    throw new IllegalArgumentException(
        "expected a broker with a replica of " + partition + ", got " + broker);
  }
}
