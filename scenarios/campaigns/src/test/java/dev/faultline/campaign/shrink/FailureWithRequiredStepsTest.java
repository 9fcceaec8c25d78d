package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.MessageDeliveryPruner.Order;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureWithRequiredStepsTest {
  @Test
  void repeatedRequestsAreDroppedAlthoughALaterAnswerIsNeeded() {
    ScenarioWithResult sample =
        Failing.run(
            Failing.text(
                """
                seed: 830
                duration: 2s
                system:
                  protocol: mapreduce
                  nodes: { workers: 3, masters: 1, resourcemanagers: 1, namenodes: 1, journalnodes: 1 }
                  config: { job: { input: 70kB }, hdfs: { "dfs.blocksize": 10kB } }
                  flaw: J02
                workload: { clients: 1, rate: 16.8/m, keys: { count: 4, distribution: zipf }, timeout: 220s }
                operations:
                  - { at: 0s, client: c1, submit: {} }
                checks: [mapreduce/correct-output]
                """));
    ShrinkCandidateRunner runner =
        Failing.runner(sample, candidate -> candidate.seed() == sample.scenario().seed());
    MessageDeliveryPruner backwards =
        MessageDeliveryPruner.firstRound(sample, Order.LAST_FIRST, runner);
    backwards.finish();

    assertThat(FailureWithRequiredSteps.underBestSeed(sample, runner).steps())
        .hasSizeLessThan(backwards.steps().size() * 9 / 10);
  }

  private static ShrinkCandidateRunner runner(
      ScenarioWithResult sample, long runs, Predicate<Scenario> permitted) {
    return new ShrinkCandidateRunner(
        PingPongProtocol.PROTOCOLS,
        FailureToPreserve.of(sample.result()).orElseThrow(),
        permitted,
        candidate -> true,
        Failing.EFFORT.withRuns(runs),
        Progress.NONE,
        SimulationStartListener.NONE,
        () -> false,
        () -> 0);
  }

  /** Each message is needed, so the run with the fewest has the fewest steps. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void theShortestRunAmongAFewOtherSeedsIsKept(long seed) {
    ScenarioWithResult sample = PingPongProtocol.run(seed);
    SortedSet<Long> tried = new TreeSet<>();
    ShrinkCandidateRunner runner =
        runner(
            sample,
            10_000,
            candidate -> {
              tried.add(candidate.seed());
              return true;
            });

    FailureWithRequiredSteps best = FailureWithRequiredSteps.underBestSeed(sample, runner);

    List<Long> lengths =
        tried.stream().map(each -> PingPongProtocol.run(each).result().messages()).toList();
    long shortest = Collections.min(lengths);
    assertThat(tried).hasSizeGreaterThan(4).hasSize(tried.getLast().intValue());
    assertThat(lengths)
        .filteredOn(length -> length <= sample.result().messages())
        .hasSizeLessThanOrEqualTo(1 + 4);
    assertThat(best.sample().result().messages()).isEqualTo(shortest);
    assertThat(best.steps())
        .filteredOn(step -> step.what().contains("Counter"))
        .hasSize((int) shortest);
    assertThat(best.end()).isEqualTo(ShrinkResult.End.SMALLEST);
  }

  @Test
  void withoutAGainOtherSeedsGetALimitedAmountOfWork() {
    ScenarioWithResult sample = PingPongProtocol.run(1);
    SortedSet<Long> tried = new TreeSet<>();
    ShrinkCandidateRunner runner =
        runner(
            sample,
            10_000,
            candidate -> {
              tried.add(candidate.seed());
              return candidate.seed() == 1;
            });

    assertThat(FailureWithRequiredSteps.underBestSeed(sample, runner).sample()).isSameAs(sample);
    assertThat(tried).hasSizeBetween(100, 999);
  }

  @Test
  void stepsThatWereNotAllTestedAreMarked() {
    ScenarioWithResult sample = PingPongProtocol.run(1);

    FailureWithRequiredSteps found =
        FailureWithRequiredSteps.underBestSeed(sample, runner(sample, 1, candidate -> true));

    assertThat(found.sample()).isSameAs(sample);
    assertThat(found.end()).isEqualTo(ShrinkResult.End.OUT_OF_RUNS);
  }

  @Test
  void withoutMessagesOnlyTheStepsThatAreNotRoutineAreListed() {
    ScenarioWithResult sample = Failing.run(Failing.library("raft/flaw-r13-match-set-back"));

    assertThat(
            FailureWithRequiredSteps.withoutMessages(sample, Failing.runner(sample, any -> true))
                .steps())
        .isNotEmpty()
        .noneMatch(Step::isRoutine);
  }
}
