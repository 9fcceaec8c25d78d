package dev.faultline.protocols.mapreduce.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.simulation.RunResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three workers with one slot each run three maps of 10 s and a reduce of 20 s. */
class JobMetricsTest {
  private static final String CONFIG =
      """
      system.config={ slots: 1, hdfs: { dfs.blocksize: 1m }, heartbeatInterval: 100ms,
        hadoop: { mapreduce.job.reduce.slowstart.completedmaps: 1.0 },
        job: { input: 3MiB, map: { work: 10s }, reduce: { work: 20s } } }
      """;

  private static JobRun run(String... overrides) {
    return JobRun.of(
        "straggler",
        Stream.concat(
                Stream.of("system.nodes=3", "duration=70s", "faults=[]", CONFIG),
                Stream.of(overrides))
            .toArray(String[]::new));
  }

  @Test
  void withoutFaultsTheMetricsFollowFromTheSettings() {
    JobRun run = run();
    assertThat(run.seconds()).isBetween(30.0, 31.0);
    assertThat(run.figure("slotTime")).isBetween(50e9, 51e9);
    assertThat(run.figure("wastedSlotTime")).isZero();
    assertThat(run.figure("nodeLocalMaps")).isOne();
    assertThat(run.figure("bytesShuffled")).isEqualTo(3 << 20);
    assertThat(run.attempts())
        .map(Panel.Interval::kind)
        .containsExactlyInAnyOrder("map", "map", "map", "reduce");
  }

  @Test
  void theAttemptThatABackupOvertakesIsWasted() {
    JobRun run = run("faults=[{ at: 0s, for: 19s, slow: { target: n1, factor: 10x } }]");
    assertThat(run.seconds()).isBetween(40.0, 41.0);
    assertThat(run.figure("backupsStarted")).isOne();
    assertThat(run.figure("backupsWon")).isOne();
    assertThat(run.figure("wastedSlotTime")).isCloseTo(20.0 / 70, within(0.01));
    assertThat(run.figure("tasksRecomputed")).isZero();
  }

  @Test
  void aCrashWastesRunningAttemptsAndLostOutputs() {
    JobRun run = run("faults=[{ at: 15s, for: 5s, crash: { target: workers } }]");
    assertThat(run.figure("tasksRecomputed")).isEqualTo(3);
    assertThat(run.figure("wastedSlotTime")).isCloseTo(35.0 / 85, within(0.01));
    assertThat(run.attempts())
        .filteredOn(attempt -> attempt.kind().equals("failed or lost"))
        .map(Panel.Interval::to)
        .containsExactly(15_000_000_000L);
  }

  @Test
  void aRunningJobIsNoOutage() {
    RunResult result =
        run(
                "faults=[{ at: 5s, for: 2s, crash: { target: n1 } }]",
                "checks=[mapreduce, { timeToRecover: '< 1s' }]")
            .result();
    assertThat(result.availability().share()).isOne();
    assertThat(result.availability().outages()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    FaultImpact crash = result.impacts().getFirst();
    assertThat(crash.recover()).isEqualTo(TimeSinceFault.UNTOLD);
    assertThat(crash.detect().measured()).as("noticed after the restart").isPresent();
    assertThat(crash.lost()).isZero();
  }

  @Test
  void anUnfinishedJobGivesLowerBounds() {
    JobRun run = run("duration=15s");
    assertThat(run.value("jobTime").text()).isEqualTo(">= 15 s");
    assertThat(run.value("slotTime")).matches(MetricValue::isLowerBound);
    assertThat(run.value("wastedSlotTime")).matches(value -> !value.isMeasured());
  }

  @Test
  void aFailedJobHasNoCompletionTime() {
    JobRun run =
        run(
            "system.config.hadoop.mapreduce.am.max-attempts=1",
            "faults=[{ at: 5s, for: 1s, crash: { target: a1 } }]");
    assertThat(run.value("jobTime")).matches(value -> !value.isMeasured());
    assertThat(run.result().measurements().notes())
        .anyMatch(note -> note.startsWith("job 1 failed"));
    assertThat(run.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .contains("mapreduce/job-failed");
    assertThat(run.figure("jobsFailed")).isOne();
    assertThat(run.result().impacts().getFirst().lost()).isOne();
  }

  @Test
  void aJobWhoseMasterHasAnotherAttemptDoesNotFail() {
    JobRun run =
        run(
            "system.config.hadoop.mapreduce.am.max-attempts=2",
            "faults=[{ at: 5s, for: 1s, crash: { target: a1 } }]");
    assertThat(run.value("jobTime")).matches(MetricValue::isExact);
    assertThat(run.result().measurements().diagnostics())
        .map(Diagnostic::id)
        .doesNotContain("mapreduce/job-failed");
  }

  @Test
  void aJobOfTheWarmUpIsLeftOut() {
    JobRun run =
        run(
            "measure.from=5s",
            "operations=[{ at: 0s, client: c1, submit: {} }, { at: 20s, client: c1, submit: {} }]");
    assertThat(run.seconds()).as("with 10 s in the queue").isBetween(40.0, 42.0);
    assertThat(run.figure("slotTime")).isBetween(50e9, 51e9);
  }

  @Test
  void aStatedJobNeedsInput() {
    assertThatThrownBy(() -> run("system.config.job={ function: sum }"))
        .hasMessageContaining("a job needs input");
  }

  @Test
  void anOverrideMayNameADottedKeyOfTheJob() {
    assertThat(run("system.config.job.mapreduce.job.reduces=0").attempts()).hasSize(3);
  }
}
