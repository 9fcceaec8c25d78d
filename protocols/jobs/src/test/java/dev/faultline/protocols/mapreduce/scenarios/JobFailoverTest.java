package dev.faultline.protocols.mapreduce.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.mapreduce.JobOutcome;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobCommitted;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFinished;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.MasterStarted;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputRead;
import dev.faultline.protocols.mapreduce.MapReduceFact.TaskRecovered;
import dev.faultline.protocols.mapreduce.MasterId;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Masters and the resource manager fail at chosen points of a job with four maps and one reduce.
 */
class JobFailoverTest {
  private static final String SCENARIO =
      """
      duration: 3m
      recovery: false
      system:
        protocol: mapreduce
        nodes: 4
        config: { speculation: { policy: none }, hadoop: { yarn.am.liveness-monitor.expiry-interval-ms: 10s } }
      operations: [{ at: 0s, client: c1, submit: {} }]
      """;

  private final List<Fact> facts = new ArrayList<>();

  private RunResult run(String... overrides) {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(SCENARIO, overrides),
            options ->
                options.tracing(entry -> {
                  if (entry instanceof TraceEntry.Reported reported) {
                    facts.add(reported.fact());
                  }
                }));
    assertThat(result.violations()).isEmpty();
    return result;
  }

  private <F extends Fact> List<F> facts(Class<F> type) {
    return facts.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @ParameterizedTest
  @CsvSource({"CommitGranted, 0ms, 1", "AttemptScheduled, 20s, 4", "JobCommitted, 0ms, 0"})
  void theNextMasterKeepsCompletedWork(String fact, String delay, int recovered) {
    run("faults=[{ on: { fact: " + fact + ", after: " + delay + " }, crash: { target: a1 } }]");
    assertThat(facts(MasterStarted.class)).hasSize(2);
    assertThat(facts(AttemptStarted.class))
        .filteredOn(started -> started.attempt().task() < 4)
        .hasSize(4);
    assertThat(facts(TaskRecovered.class)).hasSize(recovered);
    assertThat(facts(OutputRead.class)).hasSize(1);
  }

  @Test
  void ofTwoMastersOneCommits() {
    run(
        "faults=[{ on: { fact: CommitGranted }, for: 30s, pause: { target: a1 } }, { on: { fact: CommitGranted }, partition: [[a1], [y1]] }]");
    assertThat(facts(JobCommitted.class))
        .containsExactly(
            new JobCommitted(new MasterId(1, 2), true),
            new JobCommitted(new MasterId(1, 1), false));
  }

  @Test
  void aJobThatHasLostItsLastMasterMayStillCommit() {
    RunResult result =
        run(
            "system.config.hadoop.mapreduce.am.max-attempts=1",
            "faults=[{ at: 1s, partition: [[a1], [y1]] }]");
    assertThat(facts)
        .containsSubsequence(
            new JobFinished(1, JobOutcome.MASTERS_LOST),
            new JobCommitted(new MasterId(1, 1), true));
    assertThat(result.history().getFirst().outcome()).isInstanceOf(Outcome.Unknown.class);
  }

  @Test
  void aRestartedHostReportsItsMasterBeforeItExpires() {
    run("faults=[{ at: 1s, for: 1s, crash: { target: a1 } }]");
    assertThat(facts(MasterLost.class)).singleElement().matches(MasterLost::exited);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 0s, crash: { target: a1 } }",
        "{ at: 1s, for: 30s, crash: { target: y1 } }",
        "{ at: 0s, network: { duplicate: 50% } }"
      })
  void theseFaultsCostNoMaster(String fault) {
    run("faults=[" + fault + "]");
    assertThat(facts(MasterStarted.class)).containsExactly(new MasterStarted(new MasterId(1, 1)));
    assertThat(facts(OutputRead.class)).hasSize(1);
  }

  @Test
  void aQueuedJobIsDroppedWhenItsClientSubmitsTheNext() {
    String submit = "{ at: %ds, client: c1, submit: {} }";
    run(
        "workload={ timeout: 1s }",
        "operations=" + Stream.of(0, 2, 4).map(submit::formatted).toList());
    assertThat(facts(JobFinished.class))
        .containsExactly(
            new JobFinished(2, JobOutcome.ABANDONED),
            new JobFinished(1, JobOutcome.SUCCEEDED),
            new JobFinished(3, JobOutcome.SUCCEEDED));
  }
}
