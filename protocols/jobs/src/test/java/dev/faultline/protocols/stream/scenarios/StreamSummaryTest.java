package dev.faultline.protocols.stream.scenarios;

import static dev.faultline.protocols.stream.scenarios.JobRun.CHECKPOINTING;
import static dev.faultline.protocols.stream.scenarios.JobRun.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Measurements;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The problems, notes and messages of a run agree with its figures. */
class StreamSummaryTest {
  private static final String LOAD = "workload={ clients: 1, rate: 20/s, keys: { count: 5 } }";

  private static JobRun shortRun(String... overrides) {
    return JobRun.run(
        "late-events", Scenarios.prepend(LOAD, Scenarios.prepend("duration=6s", overrides)));
  }

  @Test
  void aClockThatWasAheadMakesLateRecordsAProblem() {
    JobRun run =
        shortRun(
            "faults=[{ at: 1s, clock: { target: c1, jump: 1m } }, { at: 2s, clock: { target: c1, jump: -1m } }]");
    Measurements measured = run.result().measurements();
    assertThat(measured.problems())
        .filteredOn(problem -> problem.metric().key().equals("lateRecords"))
        .singleElement()
        .satisfies(problem ->
            assertThat(problem.summary())
                .matches(
                    (long) run.figure("lateRecords") + " of \\d+ records were dropped as late"));
  }

  @Test
  void aFewLateRecordsAreNoProblem() {
    JobRun run = shortRun("workload.rate=100/s");
    assertThat(run.figure("lateRecords")).isGreaterThanOrEqualTo(10);
    assertThat(run.result().measurements().problems()).isEmpty();
    assertThat(run.result().measurements().notes()).isEmpty();
  }

  @Test
  void anOverloadedJobBlamesNoFaultAndCountsTheExpiriesAfterTheLoad() {
    PreparedRun run =
        JobRun.load(
                "late-events",
                LOAD,
                "duration=3s",
                CONFIG + "processingTime=300ms",
                CONFIG + "flink.parallelism.default=1",
                CHECKPOINTING + "interval=1s",
                CHECKPOINTING + "timeout=1s")
            .prepare(Scenarios.PROTOCOLS);
    RunResult result =
        new Simulation(
                run.deployment(),
                run.settings(),
                Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations()))
            .run();
    assertThat(result.violations())
        .singleElement()
        .satisfies(violation ->
            assertThat(violation.claim())
                .startsWith("the job did not catch up after the load ended: "));
    Measurements measured = result.measurements();
    long expired = (long) measured.value("checkpointsExpired").orElseThrow().amount();
    assertThat(measured.value("restarts").orElseThrow().amount()).isGreaterThan((double) expired);
    assertThat(measured.notes())
        .anyMatch(note ->
            note.contains(
                "checkpoints expired in the whole run, " + expired + " in the measured period"));
  }

  @Test
  void aPermanentFailureNamesTheRestartLimit() {
    JobRun run =
        shortRun(
            CONFIG + "flink.restart-strategy.type=fixed-delay",
            CONFIG + "flink.restart-strategy.fixed-delay.attempts=1",
            "faults=[{ at: 1s, for: 500ms, stop: { target: taskmanagers } }, { at: 4s, for: 500ms, stop: { target: taskmanagers } }]");
    assertThat(run.result().measurements().notes())
        .anyMatch(note -> note.contains("restart-strategy.fixed-delay.attempts (1) was used up"))
        .noneMatch(note -> note.contains("expired"));
  }

  @ParameterizedTest
  @CsvSource({"at-least-once, true", "exactly-once, false"})
  void theGuaranteeIsNamedOnlyIfResultsWereRepeated(String sink, boolean isNamed) {
    JobRun run =
        shortRun(
            "duration=10s",
            CHECKPOINTING + "interval=10s",
            CONFIG + "window.size=1s",
            CONFIG + "sink.delivery-guarantee=" + sink,
            CONFIG + "downstreamIsolation=read_committed",
            "faults=[{ at: 8s, for: 500ms, stop: { target: taskmanagers } }]");
    assertThat(run.figure("duplicateResults") > 0).isEqualTo(isNamed);
    assertThat(
            run.result().measurements().diagnostics().stream()
                .anyMatch(each -> each.id().equals("stream/guarantee")))
        .isEqualTo(isNamed);
  }

  @Test
  void lostMetadataIsNotBlamedOnTheRestartLimit() {
    JobRun run = shortRun("faults=[{ at: 2s, for: 500ms, wipe: { target: j1 } }]");
    assertThat(run.result().measurements().notes())
        .anyMatch(note -> note.startsWith("the job failed permanently"))
        .noneMatch(note -> note.contains("used up"));
  }
}
