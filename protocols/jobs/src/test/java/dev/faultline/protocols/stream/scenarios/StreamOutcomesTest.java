package dev.faultline.protocols.stream.scenarios;

import static dev.faultline.protocols.stream.scenarios.JobRun.CHECKPOINTING;
import static dev.faultline.protocols.stream.scenarios.JobRun.CONFIG;
import static dev.faultline.protocols.stream.scenarios.JobRun.GUARANTEE;
import static dev.faultline.protocols.stream.scenarios.JobRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.kafka.KafkaFact.EndTxnRefused;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.history.KeyedWindow;
import dev.faultline.protocols.stream.metrics.StreamJobMetricCollector;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outcomes that Flink's documentation states for each combination of settings and fault. */
@Tag("system")
class StreamOutcomesTest {
  private static final String CRASH = "task-manager-crash";

  private static void assertExactlyOnce(JobRun run) {
    assertThat(run.result().verdict()).isEqualTo(Verdict.PASS);
    assertThat(run.figure("restarts")).isPositive();
    assertThat(run.figure("results")).isPositive();
    assertThat(Stream.of("duplicateResults", "lostResults", "recordsCountedTwice").map(run::figure))
        .containsOnly(0.0);
  }

  /** Returns how many results the job computed for a window that already had one. */
  private static double recomputed(JobRun run) {
    List<ResultWritten> written = run.all(ResultWritten.class);
    return (double)
        (written.size()
            - written.stream().map(each -> KeyedWindow.of(each.result())).distinct().count());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aTransactionalSinkHidesACrash(int version) {
    JobRun run = run(CRASH, CONFIG + "broker.transaction.version=" + version);
    assertExactlyOnce(run);
    assertThat(recomputed(run)).isPositive();
    List<RecordEmitted> emitted = run.all(RecordEmitted.class);
    assertThat(run.figure("recordsReplayed"))
        .isEqualTo(
            (double)
                (emitted.size() - emitted.stream().map(RecordEmitted::event).distinct().count()));
  }

  @Test
  void transactionalOutputShowsOnlyAtCheckpoints() {
    JobRun committed = run(CRASH, "faults=[]");
    JobRun uncommitted = run(CRASH, "faults=[]", CONFIG + "downstreamIsolation=read_uncommitted");
    // The watermark trails by 500 ms, and a result then waits for half the interval of 10 s.
    assertThat(uncommitted.seconds("endToEndP50")).isBetween(0.5, 0.9);
    assertThat(committed.seconds("endToEndP50") - uncommitted.seconds("endToEndP50"))
        .isCloseTo(5, within(1.0));
    assertThat(committed.figure("downtime")).isZero();
    assertThat(committed.seconds("endToEndMax")).isBetween(9.5, 11.0);
    assertThat(committed.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .doesNotContain("stream/input-figures");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {GUARANTEE + "at-least-once", CONFIG + "downstreamIsolation=read_uncommitted"})
  void otherwiseTheStateIsExactAndTheOutputRepeated(String setting) {
    JobRun run = run(CRASH, setting);
    assertThat(run.figure("duplicateResults")).isPositive().isEqualTo(recomputed(run));
    assertThat(run.figure("recordsCountedTwice")).isZero();
    assertThat(run.figure("lostResults")).isZero();
  }

  @Test
  void withoutAlignmentTheStateCountsRecordsTwice() {
    JobRun run = run("no-alignment");
    assertThat(run.figure("recordsCountedTwice")).isPositive();
    assertThat(run.figure("alignmentTime")).isZero();
    JobRun aligned = run("no-alignment", CHECKPOINTING + "mode=EXACTLY_ONCE");
    assertExactlyOnce(aligned);
    assertThat(aligned.seconds("alignmentTime")).isCloseTo(0.3, within(0.02));
  }

  @Test
  void withoutAShuffleThereIsNothingToAlign() {
    assertExactlyOnce(run("no-alignment", CONFIG + "flink.parallelism.default=1"));
  }

  @Test
  void aRestartThatOutlastsTheTransactionTimeoutLosesOutput() {
    JobRun expired = run("transaction-timeout", "skipChecks=[]");
    JobRun resumed =
        run(
            "transaction-timeout",
            "skipChecks=[]",
            CONFIG + "producer.transaction.timeout.ms=900000");
    assertExactlyOnce(resumed);
    assertThat(expired.value("endToEndP99")).matches(MetricValue::isLowerBound);
    // The task manager is away for 80 s, and there is no spare one.
    assertThat(resumed.seconds("downtime")).isBetween(80.0, 82.0);
    assertThat(expired.figure("lostResults"))
        .isPositive()
        .isEqualTo(resumed.figure("results") - expired.figure("results"));
    assertThat(expired.whyUndecided("stream/no-loss"))
        .hasValue("Kafka refused to commit a transaction, whose results are lost");
    assertThat(expired.result().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(expired.all(EndTxnRefused.class)).isNotEmpty();
    assertThat(resumed.whyUndecided("stream/no-loss")).isEmpty();
  }

  @Test
  void aSinkThatDoesNotFlushLosesResults() {
    String linger = CONFIG + "producer.linger.ms=2000";
    assertThat(run("transaction-timeout", linger, GUARANTEE + "none").figure("lostResults"))
        .isPositive();
    assertThat(
            run("transaction-timeout", linger, GUARANTEE + "at-least-once").figure("lostResults"))
        .isZero();
  }

  @Test
  void unalignedCheckpointsStayShortUnderBackPressure() {
    JobRun aligned = run("back-pressure");
    JobRun unaligned = run("back-pressure", CHECKPOINTING + "unaligned.enabled=true");
    assertThat(aligned.figure("backPressure")).isBetween(0.1, 0.5);
    assertThat(unaligned.figure("checkpointTime"))
        .isLessThan(aligned.figure("checkpointTime") / 10);
    assertThat(run("back-pressure", "faults=[]").figure("backPressure")).isZero();
  }

  @Test
  void theLagOfAnOverloadedJobGrowsWithTheExcessRate() {
    JobRun run =
        run(
            "back-pressure",
            "faults=[]",
            CONFIG + "flink.parallelism.default=1",
            CONFIG + "processingTime=20ms");
    // 100 records arrive and 50 leave per second, and the buffers hold 160.
    assertThat(run.figure("finalLag")).isCloseTo(50 * 40 - 160, withinPercentage(10));
  }

  @Test
  void aLaterWatermarkTradesLateRecordsForLatency() {
    JobRun early = run("late-events");
    JobRun later = run("late-events", CONFIG + "outOfOrderness=900ms");
    // The delay is exponential with a mean of 400 ms.
    assertThat(later.figure("lateRecords") / early.figure("lateRecords"))
        .isCloseTo(1 / Math.E, within(0.12));
    assertThat(later.seconds("endToEndP50") - early.seconds("endToEndP50"))
        .isCloseTo(0.4, within(0.1));
  }

  @Test
  void aPartitionWithoutRecordsHoldsBackAllOutputUntilItIsIdle() {
    assertThat(run("idle-partition").seconds("endToEndMax")).isBetween(4.0, 5.0);
    JobRun stalled = run("idle-partition", CONFIG + "idleness=1h");
    assertThat(stalled.figure("results")).isZero();
    assertThat(stalled.result().verdict()).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aCheckpointThatACrashInterruptsIsNotSlow() {
    assertThat(run("no-alignment").seconds("checkpointTime")).isCloseTo(0.3, within(0.05));
  }

  @ParameterizedTest
  @CsvSource({
    "producer.transactional.id=mine, the sink chooses its own ids",
    "producer.acks=1, needs an idempotent producer",
    "producer.transaction.timeout.ms=3600000, transaction.max.timeout.ms",
    "topics.output.replication.factor=4, at most the number of brokers"
  })
  void refusesSettingsWithWhichTheSinkCannotRun(String setting, String problem) {
    assertThatThrownBy(() -> run(CRASH, CONFIG + setting))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void aStalledJobDoesNotLookFast() {
    JobRun run = run(CRASH, "faults=[{ at: 27s, crash: { target: taskmanagers } }]");
    assertThat(run.value("endToEndP99"))
        .matches(MetricValue::isLowerBound)
        .satisfies(bound -> assertThat(bound.knownAmount().orElseThrow()).isGreaterThan(33e9));
    assertThat(run.value("downtime")).matches(MetricValue::isLowerBound);
    assertThat(run.figure("finalLag")).isCloseTo(33 * 50, withinPercentage(10));
  }

  @Test
  void aLossInKafkaIsNotBlamedOnTheJob() {
    JobRun run = run(CRASH, "faults=[{ at: 27s, for: 2s, crash: { target: brokers } }]");
    assertThat(run.value("lostResults")).matches(value -> !value.isMeasured());
    assertThat(run.whyUndecided("stream/no-loss").orElseThrow())
        .contains("Kafka lost committed records");
    assertThat(run.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .contains("stream/input-lost");
    JobRun oneBroker = run(CRASH, "faults=[{ at: 27s, for: 2s, crash: { target: b1 } }]");
    assertThat(oneBroker.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .doesNotContain("stream/input-lost");
  }

  @Test
  void afterAPermanentFailureTheCountsAreLowerBounds() {
    JobRun run = run(CRASH, CONFIG + "flink.restart-strategy.type=none");
    assertThat(Stream.of("results", "lateRecords").map(run::value))
        .allMatch(MetricValue::isLowerBound);
  }

  @Test
  void aRunThatEndsWithinTheWarmUpHasNoLag() {
    StreamJobSetup setup =
        StreamJobSetup.of(StreamConfig.DEFAULT, JobRun.servers(), new StreamProcessingRules());
    Measurements early =
        new StreamJobMetricCollector(setup, 10_000_000_000L, 60_000_000_000L)
            .measure(1_000_000_000L);
    assertThat(
            Stream.of("maxLag", "finalLag", "backPressure")
                .map(key -> early.value(key).orElseThrow()))
        .allMatch(value -> !value.isMeasured());
  }

  @Test
  void theSummarySaysThatTheImpactIsThatOfTheInput() {
    Measurements measurements = run(CRASH).result().measurements();
    assertThat(measurements.diagnostics()).map(Diagnostic::id).contains("stream/input-figures");
    assertThat(measurements.notes())
        .anyMatch(note -> note.contains("impact are those of the writes to the input topic"));
  }

  @Test
  void theClientsNameThePartitionsAndErrorsOfTheirSends() {
    RunResult result =
        JobRun.run(
                "calm",
                "duration=30s",
                "workload.timeout=2s",
                "faults=[{ at: 2s, for: 26s, partition: [[b1], [clients]] }]",
                CONFIG + "producer.request.timeout.ms=1s")
            .result();
    ServiceLevels levels = result.traffic().serviceLevels();

    assertThat(levels.failures(0, result.duration()))
        .anyMatch(count -> count.reason().error().equals(Optional.of("NetworkException")));
    assertThat(levels.outages())
        .anyMatch(outage -> outage.subject().name().startsWith("partition "));
  }

  @Test
  void theSummarySaysWhenAndWhyTheJobFailed() {
    JobRun run =
        run(
            "calm",
            "duration=12s",
            GUARANTEE + "at-least-once",
            CONFIG + "producer.linger.ms=0",
            CONFIG + "producer.request.timeout.ms=1s",
            CONFIG + "producer.delivery.timeout.ms=3s",
            CONFIG
                + "topics.output={ partitions: 1, replica.assignment: [[b3]], min.insync.replicas: 1 }",
            "faults=[{ at: 4s, for: 6s, stop: { target: b3 } }]");
    assertThat(run.result().measurements().notes())
        .anyMatch(note ->
            note.matches("the job failed .*at [789]\\S* s: a sink failed with TimeoutException.*"));
    assertThat(run("calm", "duration=5s").result().measurements().notes())
        .noneMatch(note -> note.contains("failed") || note.contains("lease"));
  }

  @ParameterizedTest
  @CsvSource({"2s, true", "61s, false"})
  void theSummaryNamesTheLeaseOfAJobManagerThatReturnsWithinIt(String down, boolean names) {
    String fault = "faults=[{ at: 2s, for: " + down + ", kill: { target: j1 } }]";
    List<String> notes =
        run("calm", "duration=65s", "workload.rate=2/s", fault).result().measurements().notes();
    assertThat(notes).contains("the job failed at 2 s: the job manager stopped");
    assertThat(notes.stream().anyMatch(note -> note.contains("lease"))).isEqualTo(names);
  }
}
