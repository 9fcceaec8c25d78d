package dev.faultline.protocols.stream.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.EndTxnRefused;
import dev.faultline.protocols.kafka.KafkaFact.PositionReset;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.TransactionMetadata;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.LateRecord;
import dev.faultline.protocols.stream.StreamFact.PartitionIdle;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamFact.SourceSnapshot;
import dev.faultline.protocols.stream.StreamFact.StatusEmitted;
import dev.faultline.protocols.stream.StreamFact.WatermarkAdvanced;
import dev.faultline.protocols.stream.StreamFact.WatermarkEmitted;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.connector.Committable;
import dev.faultline.protocols.stream.connector.InputRecord;
import dev.faultline.protocols.stream.connector.SinkFact.CommitRefused;
import dev.faultline.protocols.stream.connector.SinkFact.CommitStarted;
import dev.faultline.protocols.stream.connector.SinkFact.FencingRequested;
import dev.faultline.protocols.stream.connector.SinkFact.PreCommitted;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.connector.SinkFact.SinkOpened;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.protocols.stream.connector.SinkState;
import dev.faultline.protocols.stream.connector.SourceOffset;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each test alters the facts of a correct run with a crash as a bug would, and checks them again.
 */
class StreamInvariantsTest {
  private static final JobRun RUN = JobRun.run("task-manager-crash", "workload.rate=20/s");

  private final List<Sighting> facts = new ArrayList<>(RUN.facts());

  private <F extends Fact> int indexOf(Class<F> type, Predicate<F> test) {
    return IntStream.range(0, facts.size())
        .filter(
            i -> type.isInstance(facts.get(i).fact()) && test.test(type.cast(facts.get(i).fact())))
        .findFirst()
        .orElseThrow();
  }

  private int first(Class<? extends Fact> type) {
    return indexOf(type, any -> true);
  }

  private int restart() {
    return indexOf(JobStarted.class, started -> started.checkpoint() > 0);
  }

  private <F extends Fact> void alter(Class<F> type, UnaryOperator<F> change) {
    facts.replaceAll(seen ->
        type.isInstance(seen.fact()) ? with(seen, change.apply(type.cast(seen.fact()))) : seen);
  }

  private static Sighting with(Sighting seen, Fact fact) {
    return new Sighting(fact, seen.node(), seen.time(), seen.event());
  }

  private void insertAfter(int index, Fact fact) {
    facts.add(index + 1, with(facts.get(index), fact));
  }

  private void move(int from, int to) {
    facts.add(to, facts.remove(from));
  }

  private void alterLogs(UnaryOperator<LogRecord> change) {
    alter(
        Appended.class,
        fact -> {
          LogEntry entry = fact.entry();
          RecordBatch batch = entry.batch();
          return new Appended(
              fact.partition(),
              new LogEntry(
                  entry.baseOffset(),
                  entry.leaderEpoch(),
                  entry.previousEpoch(),
                  entry.timeMillis(),
                  new RecordBatch(
                      batch.producer(),
                      batch.sequence(),
                      batch.transactional(),
                      batch.records().stream().map(change).toList())));
        });
  }

  private void alterValues(UnaryOperator<Record> change) {
    alterLogs(record ->
        record instanceof LogRecord.Payload<?> payload
            ? new LogRecord.Payload<>(change.apply(payload.value()))
            : record);
  }

  private List<Violation> violations() {
    InvariantRunner invariantRunner =
        new InvariantRunner(
            RUN.scenario().prepare(Scenarios.PROTOCOLS).invariants().stream()
                .filter(CheckerBackedInvariant.class::isInstance)
                .toList());
    facts.forEach(seen -> invariantRunner.on(seen.fact(), seen.node(), seen.time(), seen.event()));
    invariantRunner.atRest(0, 0);
    return invariantRunner.violations();
  }

  private void assertCaught(String invariant, String words) {
    assertThat(violations())
        .first()
        .satisfies(violation -> {
          assertThat(violation.message()).contains(words);
          assertThat(violation.check()).isEqualTo("stream/" + invariant);
        });
  }

  @Test
  void theUnalteredRunPasses() {
    assertThat(violations()).isEmpty();
  }

  @Test
  void aSourceRepeatsARecord() {
    insertAfter(first(RecordEmitted.class), RUN.all(RecordEmitted.class).getFirst());
    assertCaught("records-in-order", "instead of the record at offset 1");
  }

  @Test
  void aSourceAltersARecord() {
    alterValues(record ->
        record instanceof InputRecord input
            ? new InputRecord(input.key(), input.timestamp() + 1)
            : record);
    assertCaught("records-in-order", "differs from what Kafka has committed");
  }

  @Test
  void aChannelLosesARecord() {
    facts.remove(first(RecordProcessed.class));
    facts.removeIf(
        seen -> seen.fact() instanceof WatermarkAdvanced || seen.fact() instanceof ResultWritten);
    assertCaught("records-in-order", "not the next in its channel");
  }

  @Test
  void theWatermarkIsOneMillisecondAhead() {
    alter(
        WatermarkAdvanced.class,
        fact -> new WatermarkAdvanced(fact.attempt(), fact.subtask(), fact.watermark() + 1));
    assertCaught("watermarks", "the watermark");
  }

  @Test
  void aPartitionIsIdleWithoutATimeout() {
    insertAfter(first(RecordEmitted.class), new PartitionIdle(1, 0, 1_000, 1_000));
    assertCaught("watermarks", "marked idle");
  }

  @Test
  void aSourceHoldsBackItsWatermark() {
    alter(
        WatermarkEmitted.class,
        fact -> new WatermarkEmitted(fact.attempt(), fact.source(), fact.watermark() - 1));
    assertCaught("watermarks", "the timestamps of its partitions imply");
  }

  @Test
  void aSourceWithRecordsIsIdle() {
    insertAfter(first(RecordEmitted.class), new StatusEmitted(1, 0, true));
    assertCaught("watermarks", "has an active partition");
  }

  @Test
  void aSubtaskIgnoresAnActiveChannel() {
    facts.removeIf(seen -> seen.fact() instanceof WatermarkEmitted fact && fact.source() == 0);
    assertCaught("watermarks", "ahead of the watermark of one of its input channels");
  }

  @Test
  void aSinkDelaysItsCommit() {
    PreCommitted delayed = RUN.all(PreCommitted.class).getFirst();
    facts.remove(
        indexOf(CommitStarted.class, fact -> fact.transaction().equals(delayed.transaction())));
    alter(
        SinkSnapshot.class,
        fact ->
            fact.subtask() == delayed.subtask()
                ? new SinkSnapshot(
                    fact.attempt(),
                    fact.subtask(),
                    fact.checkpoint(),
                    new SinkState(
                        Stream.concat(
                                Stream.of(delayed.transaction()), fact.state().pending().stream())
                            .toList(),
                        fact.state().nextTransaction()))
                : fact);
    assertCaught("commit-after-checkpoint", "did not begin to commit");
  }

  @Test
  void aSinkShortensItsTransactionTimeout() {
    alterLogs(record ->
        record instanceof TransactionMetadata logged
            ? new TransactionMetadata(
                logged.transactionalId(),
                logged.producer(),
                logged.issuedIn(),
                logged.state(),
                logged.partitions(),
                logged.startMillis(),
                logged.timeout().dividedBy(2))
            : record);
    assertCaught("transaction-recovery", "other than transaction.timeout.ms");
  }

  @Test
  void aSeekBeyondTheLogIsNotBlamedOnKafka() {
    insertAfter(
        restart(),
        new PositionReset(
            "source", RUN.all(Acknowledged.class).getFirst().partition(), 1_000_000, 0));
    facts.remove(indexOf(RecordEmitted.class, fact -> fact.attempt() > 1));
    facts.removeIf(seen -> seen.fact() instanceof RecordProcessed fact && fact.attempt() > 1);
    assertCaught("records-in-order", "instead of the record at offset");
  }

  @Test
  void aWindowOmitsARecord() {
    alter(
        ResultWritten.class,
        fact -> {
          WindowResult full = fact.result();
          return new ResultWritten(
              fact.attempt(),
              fact.subtask(),
              new WindowResult(full.key(), full.start(), full.end(), full.events().subList(0, 1)));
        });
    assertCaught("window-results", "wrong records");
  }

  @Test
  void aWindowDoesNotFire() {
    facts.remove(first(ResultWritten.class));
    assertCaught("window-results", "did not fire");
  }

  @Test
  void aWindowFiresTwice() {
    insertAfter(first(ResultWritten.class), RUN.all(ResultWritten.class).getFirst());
    assertCaught("window-results", "no such window was open");
  }

  @Test
  void aWindowFiresEarly() {
    move(first(ResultWritten.class), first(RecordEmitted.class));
    assertCaught("window-results", "fired before the watermark");
  }

  @Test
  void aRecordOnTimeIsDropped() {
    RecordProcessed record = RUN.all(RecordProcessed.class).getFirst();
    insertAfter(
        first(RecordProcessed.class), new LateRecord(1, record.subtask(), record.event(), 1_000));
    assertCaught("window-results", "dropped as late before");
  }

  @Test
  void aSnapshotPrecedesItsBarrier() {
    move(
        indexOf(WindowSnapshot.class, snapshot -> snapshot.checkpoint() == 2),
        first(RecordEmitted.class));
    assertCaught("consistent-checkpoints", "lacks records from before a barrier");
  }

  @Test
  void aSnapshotIncludesRecordsAfterItsBarrier() {
    facts.remove(
        indexOf(
            SourceSnapshot.class,
            snapshot -> snapshot.checkpoint() == 2 && snapshot.source() == 0));
    insertAfter(
        first(JobStarted.class), new SourceSnapshot(1, 0, 2, List.of(new SourceOffset(0, 0))));
    assertCaught("consistent-checkpoints", "includes records from after a barrier");
  }

  @Test
  void aCheckpointCompletesWithoutATask() {
    facts.remove(first(SinkSnapshot.class));
    assertCaught("consistent-checkpoints", "without the snapshots of all tasks");
  }

  @Test
  void anOlderCheckpointIsRestored() {
    alter(
        JobStarted.class,
        fact ->
            new JobStarted(
                fact.attempt(),
                Math.max(0, fact.checkpoint() - 1),
                fact.offsets(),
                fact.placement()));
    assertCaught("restores-latest", "went back");
  }

  @Test
  void aSinkDoesNotWaitForAcknowledgements() {
    facts.remove(indexOf(Acknowledged.class, fact -> fact.batch().transactional()));
    assertCaught("flush-before-checkpoint", "before Kafka had acknowledged");
  }

  @Test
  void aSinkCommitsEarly() {
    insertAfter(
        first(PreCommitted.class),
        new CommitStarted(RUN.all(PreCommitted.class).getFirst().transaction()));
    assertCaught("commit-after-checkpoint", "was complete");
  }

  @Test
  void aSnapshotOmitsATransaction() {
    alter(
        SinkSnapshot.class,
        fact ->
            new SinkSnapshot(fact.attempt(), fact.subtask(), fact.checkpoint(), SinkState.INITIAL));
    assertCaught("transaction-recovery", "does not include all transactions");
  }

  @Test
  void aSinkLeavesLingeringTransactions() {
    move(indexOf(SinkOpened.class, opened -> opened.attempt() > 1), restart() + 1);
    assertCaught("transaction-recovery", "of an earlier attempt open");
  }

  @Test
  void aSinkAbortsARestoredTransaction() {
    JobStarted started = (JobStarted) facts.get(restart()).fact();
    insertAfter(
        restart(), new FencingRequested(started.attempt(), 0, "sink-0-" + started.checkpoint()));
    assertCaught("transaction-recovery", "fenced its own");
  }

  @Test
  void aSinkGivesUpOnAnOpenTransaction() {
    insertAfter(
        first(CommitStarted.class),
        new CommitRefused(RUN.all(CommitStarted.class).getFirst().transaction()));
    assertCaught("transaction-recovery", "had not aborted");
  }

  @Test
  void onlyADeposedCoordinatorMayRefuseAnOpenTransaction() {
    Committable open = RUN.all(CommitStarted.class).getFirst().transaction();
    BecameLeader leader = RUN.all(BecameLeader.class).getLast();
    int commit = first(CommitStarted.class);
    insertAfter(commit, new CommitRefused(open));
    insertAfter(commit, new EndTxnRefused(leader.partition(), leader.epoch(), open.producer()));
    assertCaught("transaction-recovery", "had not aborted");
    insertAfter(commit, new EndTxnRefused(leader.partition(), leader.epoch() - 1, open.producer()));
    assertThat(violations()).isEmpty();
  }

  @Test
  void abortedOutputIsCommitted() {
    alterLogs(
        record -> record instanceof LogRecord.Marker ? new LogRecord.Marker(true, 0) : record);
    assertCaught("no-duplicates", "committed twice");
  }

  @Test
  void oneResultIsMissingFromTheOutput() {
    assertLossOfFirstResultIsCaught();
  }

  @Test
  void aFailedJobLacksAResultFromBeforeItsLastCheckpoint() {
    facts.clear();
    facts.addAll(
        JobRun.run(
                "task-manager-crash",
                "workload.rate=20/s",
                JobRun.CONFIG + "flink.restart-strategy.type=none")
            .facts());
    assertLossOfFirstResultIsCaught();
  }

  private void assertLossOfFirstResultIsCaught() {
    WindowResult lost = RUN.all(ResultWritten.class).getFirst().result();
    alterValues(record ->
        record.equals(lost)
            ? new WindowResult(lost.key(), lost.start(), lost.end(), List.of())
            : record);
    assertCaught("no-loss", "the window of " + lost.key());
  }

  @Test
  void theJobNeverRestarts() {
    facts.subList(restart(), facts.size()).clear();
    assertCaught("catches-up", "not running");
  }
}
