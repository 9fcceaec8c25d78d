package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.kafka.log.LogRecord.TransactionMetadata;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.stream.StreamFact.SourceSnapshot;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Committable;
import dev.faultline.protocols.stream.connector.SinkFact.FencingRequested;
import dev.faultline.protocols.stream.connector.SinkFact.PreCommitted;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.connector.SinkFact.SinkOpened;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.protocols.stream.history.JobStatusTracker;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks when the sinks flush, commit and abort. */
final class SinkChecker {
  private record SinkId(long attempt, int subtask) {}

  private record Slot(NodeId taskManager, int subtask) {}

  private record PreCommit(JobAttemptStateModel attempt, Sighting seen) {}

  private static final class Sink {
    int unacknowledged;
    String currentId = "";

    /** The latest checkpoint of whose completion it must have been notified. */
    long notified;

    /** The ids of the transactions that it has restored or pre-committed. */
    final Set<String> preCommittedIds = new HashSet<>();

    /** Its transactions with output that are not known to be committed or refused. */
    final Set<ProducerEpoch> unfinished = new LinkedHashSet<>();
  }

  private final StreamJobSetup setup;
  private final JobStatusTracker job;
  private final TransactionLog log;
  private final StreamInvariants invariants;
  private final Map<SinkId, Sink> sinks = new HashMap<>();
  private final Map<Slot, Sink> slots = new HashMap<>();
  private final Map<Committable, PreCommit> preCommits = new HashMap<>();
  private final Map<ProducerEpoch, List<WindowResult>> results = new HashMap<>();
  private final Set<ProducerEpoch> lost = new LinkedHashSet<>();
  private final Set<ProducerEpoch> staleRefusals = new HashSet<>();
  private final Set<Committable> commitsStarted = new HashSet<>();
  private final Map<Long, Long> completedBeforeTrigger = new HashMap<>();
  private final Map<String, Integer> subtaskOfId = new HashMap<>();

  /** Ids that a sink wrote under after it was replaced; only their timeout must end these. */
  private final Set<String> zombieIds = new HashSet<>();

  private Map<String, ProducerEpoch> ongoingAtRestart = new LinkedHashMap<>();

  SinkChecker(
      StreamJobSetup setup, JobStatusTracker job, TransactionLog log, StreamInvariants invariants) {
    this.setup = setup;
    this.job = job;
    this.log = log;
    this.invariants = invariants;
  }

  private Sink sink(long attempt, int subtask) {
    return sinks.computeIfAbsent(new SinkId(attempt, subtask), id -> new Sink());
  }

  void restarted(IntFunction<List<Committable>> restored) {
    ongoingAtRestart = log.ongoing();
    for (int subtask = 0; subtask < setup.parallelism(); subtask++) {
      Sink sink = sink(job.attempt(), subtask);
      restored.apply(subtask).forEach(each -> sink.preCommittedIds.add(each.transactionalId()));
    }
  }

  void fencing(FencingRequested fact) {
    Sink sink = sink(fact.attempt(), fact.subtask());
    sink.currentId = fact.transactionalId();
    if (sink.preCommittedIds.contains(sink.currentId)) {
      invariants.transactionRecoveryViolated(
          ViolationMessage.of(
              "a sink fenced its own pre-committed transaction %s", sink.currentId));
    } else if (subtaskOfId.computeIfAbsent(sink.currentId, id -> fact.subtask())
        != fact.subtask()) {
      invariants.transactionRecoveryViolated(
          ViolationMessage.of("two sinks use the transactional id %s", sink.currentId));
    }
  }

  void opened(SinkOpened fact, NodeId node) {
    invariants.transactionRecovery.evaluated();
    slots.put(new Slot(node, fact.subtask()), sink(fact.attempt(), fact.subtask()));
    if (fact.attempt() != job.attempt()) {
      return;
    }
    ongoingAtRestart.forEach((id, producer) -> {
      if (subtaskOfId.getOrDefault(id, -1) == fact.subtask()
          && !log.hasEnded(producer)
          && !lost.contains(producer)
          && !zombieIds.contains(id)) {
        invariants.transactionRecoveryViolated(
            ViolationMessage.of(
                "a restarted sink left transaction %s of an earlier attempt open", id));
      }
    });
  }

  void written(ResultWritten fact) {
    Sink sink = sink(fact.attempt(), fact.subtask());
    sink.unacknowledged++;
    if (fact.attempt() != job.attempt()) {
      zombieIds.add(sink.currentId);
    }
  }

  void acknowledged(RecordBatch batch, NodeId node) {
    List<WindowResult> written = WindowResult.allIn(batch);
    Sink sink =
        written.isEmpty()
            ? null
            : slots.get(new Slot(node, setup.subtaskOf(written.getFirst().key())));
    if (sink != null) {
      sink.unacknowledged -= batch.size();
      if (batch.transactional()) {
        sink.unfinished.add(batch.producer());
        results.computeIfAbsent(batch.producer(), any -> new ArrayList<>()).addAll(written);
      }
    }
  }

  void triggered(JobAttemptStateModel attempt, long checkpoint) {
    completedBeforeTrigger.put(checkpoint, attempt.completedCheckpoint);
  }

  /** Triggers and notifications reach a slot in the order in which the coordinator sent them. */
  void triggerReceived(SourceSnapshot fact) {
    sink(fact.attempt(), fact.source()).notified =
        completedBeforeTrigger.getOrDefault(fact.checkpoint(), 0L);
  }

  /** A timeout excuses lost output only if it is the configured one. */
  void logged(TransactionMetadata transaction) {
    if (!transaction.timeout().equals(setup.config().connector().producer().transactionTimeout())) {
      invariants.transactionRecoveryViolated(
          ViolationMessage.of(
              "transaction %s has a timeout other than transaction.timeout.ms",
              transaction.transactionalId()));
    }
  }

  /** Nor may the sink cause the timeout, by delaying its commit. */
  private void checkIsCommitting(Sink sink, Committable oldest) {
    if (oldest.checkpoint() <= sink.notified && !commitsStarted.contains(oldest)) {
      invariants.commitAfterCheckpoint.violated(
          "a sink did not begin to commit "
              + oldest.transactionalId()
              + " when checkpoint "
              + sink.notified
              + " was complete");
    }
  }

  void snapshot(SinkSnapshot fact) {
    invariants.flushBeforeCheckpoint.evaluated();
    Sink sink = sink(fact.attempt(), fact.subtask());
    if (sink.unacknowledged > 0) {
      invariants.flushBeforeCheckpoint.violated(
          "sink "
              + fact.subtask()
              + " finished its snapshot for checkpoint "
              + fact.checkpoint()
              + " before Kafka had acknowledged its results");
    }
    if (!fact.state().pending().isEmpty()) {
      checkIsCommitting(sink, fact.state().pending().getFirst());
    }
    if (hasUnfinishedTransactions(sink)
        && !fact.state().pending().stream()
            .map(Committable::producer)
            .collect(Collectors.toSet())
            .containsAll(sink.unfinished)) {
      invariants.transactionRecoveryViolated(
          ViolationMessage.of(
              "checkpoint %s does not include all transactions that sink %s has yet to commit",
              fact.checkpoint(), fact.subtask()));
    }
  }

  private boolean hasUnfinishedTransactions(Sink sink) {
    sink.unfinished.removeIf(producer -> log.isCommitted(producer) || lost.contains(producer));
    return !sink.unfinished.isEmpty();
  }

  void preCommitted(JobAttemptStateModel attempt, PreCommitted fact, Sighting seen) {
    sink(fact.attempt(), fact.subtask()).preCommittedIds.add(fact.transaction().transactionalId());
    preCommits.put(fact.transaction(), new PreCommit(attempt, seen));
  }

  void committing(Committable transaction) {
    invariants.commitAfterCheckpoint.evaluated();
    commitsStarted.add(transaction);
    PreCommit preCommit = preCommits.get(transaction);
    if (preCommit == null || preCommit.attempt().completedCheckpoint < transaction.checkpoint()) {
      invariants.commitAfterCheckpoint.violated(
          preCommit == null ? null : preCommit.seen(),
          "a sink began to commit "
              + transaction.transactionalId()
              + " before checkpoint "
              + transaction.checkpoint()
              + " was complete");
    }
  }

  /** A deposed coordinator can refuse a transaction that is still open. */
  void refusedByDeposedCoordinator(ProducerEpoch producer) {
    staleRefusals.add(producer);
  }

  void refused(Committable transaction) {
    if (!log.hasEnded(transaction.producer()) && !staleRefusals.contains(transaction.producer())) {
      invariants.transactionRecoveryViolated(
          ViolationMessage.of(
              "a sink gave up on transaction %s, which Kafka had not aborted",
              transaction.transactionalId()));
    } else if (!log.isCommitted(transaction.producer())) {
      lost.add(transaction.producer());
    }
  }

  /** Returns the output of the transactions that Kafka refused to commit. */
  List<WindowResult> refusedResults() {
    return uncommittedResults(lost.stream());
  }

  List<WindowResult> uncommittedResults(Stream<ProducerEpoch> transactions) {
    return transactions
        .filter(producer -> !log.isCommitted(producer))
        .flatMap(producer -> results.getOrDefault(producer, List.of()).stream())
        .toList();
  }

  /** Says what the sinks of the latest attempt still have to do. */
  Optional<String> backlog() {
    for (int subtask = 0; subtask < setup.parallelism(); subtask++) {
      Sink sink = sink(job.attempt(), subtask);
      if (sink.unacknowledged > 0) {
        return Optional.of("Kafka has not acknowledged all results");
      }
      if (hasUnfinishedTransactions(sink)) {
        return Optional.of("a sink has not committed all results");
      }
    }
    return Optional.empty();
  }
}
