package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShrinkCandidateRunnerTest {
  private final Scenario failing = Failing.library("raft/flaw-r13-match-set-back");
  private final ScenarioWithResult sample = Failing.run(failing);
  private final ShrinkCandidateRunner runner = Failing.runner(sample, candidate -> true);
  private final List<Double> shares = new ArrayList<>();
  private long cpuMillis;
  private boolean isInterrupted;

  @Test
  void aRunIsAbandonedAtItsEventLimitAndRepeatedOnlyWithAHigherOne() {
    long events = sample.result().events();

    assertThat(runner.attempt(failing, events / 2)).isEmpty();
    assertThat(runner.work()).isLessThan(ShrinkCandidateRunner.workOf(sample));
    assertThat(runner.attempt(failing, events / 2)).isEmpty();
    assertThat(runner.runs()).isOne();

    assertThat(runner.attempt(failing, events).orElseThrow().result().fingerprint())
        .isEqualTo(sample.result().fingerprint());
  }

  @Test
  void aWorkLimitEndsOnlyItsPass() {
    ShrinkPass endless =
        (start, same) -> {
          while (!same.isExhausted()) {
            same.attempt(failing);
          }
          return start;
        };

    runner.applyWithin(3 * ShrinkCandidateRunner.workOf(sample), endless, sample);

    assertThat(runner.runs()).isBetween(2L, 3L);
    assertThat(runner.isExhausted()).isFalse();
  }

  @Test
  void aCandidateThatCannotCostLessIsNotRun() {
    ScenarioCostFunction cost =
        new ScenarioCostFunction(new ScenarioWriter(Failing.PROTOCOLS).defaults(failing));
    Scenario larger = failing.edited(draft -> draft.system = draft.system.resized(999, 0));

    assertThat(cost.maxEvents(failing, sample)).isEqualTo(sample.result().events() - 1);
    assertThat(runner.attempt(larger, cost.maxEvents(larger, sample))).isEmpty();
    assertThat(runner.runs()).isZero();
  }

  /** A runner whose CPU time and interruption the test controls. */
  private ShrinkCandidateRunner limitedTo(long runs) {
    return new ShrinkCandidateRunner(
        Failing.PROTOCOLS,
        FailureToPreserve.of(sample.result()).orElseThrow(),
        candidate -> true,
        candidate -> !candidate.name().equals("invalid"),
        new ShrinkLimits(runs, Duration.ofSeconds(8)),
        shares::add,
        SimulationStartListener.NONE,
        () -> isInterrupted,
        () -> Duration.ofHours(1).plusMillis(cpuMillis).toNanos());
  }

  private Scenario named(String name) {
    return failing.edited(draft -> draft.name = name);
  }

  @Test
  void aCandidateThatPassesOrFailsDifferentlyIsRejected() {
    Scenario correct =
        failing.edited(draft -> {
          draft.system = draft.system.withFlaw(Optional.empty());
          draft.duration = Duration.ofSeconds(1);
        });
    List<Check> gate =
        Scenarios.parse(
                "{ system: { protocol: raft }, checks: [{ facts: { BecameLeader: '<= 0' } }] }")
            .checks();

    assertThat(runner.attempt(correct)).isEmpty();
    assertThat(runner.attempt(correct.edited(draft -> draft.checks = gate))).isEmpty();
    assertThat(runner.runs()).isEqualTo(2);
  }

  @Test
  void aCandidateThatIsForbiddenOrContradictoryIsNotRun() {
    ShrinkCandidateRunner forbidding = Failing.runner(sample, candidate -> false);
    ShrinkCandidateRunner throwing =
        Failing.runner(
            sample,
            candidate -> {
              throw new IllegalArgumentException();
            });
    Scenario listed =
        Scenarios.parse(
            "{ system: { protocol: raft }, faults: [{ at: 1s, crash: { target: n1 } }] }");

    assertThat(forbidding.attempt(failing)).isEmpty();
    assertThat(throwing.attempt(failing)).isEmpty();
    assertThat(runner.attempt(listed.edited(draft -> draft.duration = Duration.ofSeconds(1))))
        .isEmpty();
    assertThat(
            runner.attempt(
                listed.edited(draft -> draft.checks = List.of(new Check.Linearizable()))))
        .isEmpty();
    assertThat(List.of(forbidding.runs(), throwing.runs(), runner.runs())).containsOnly(0L);

    assertThat(runner.attempt(listed, 0)).isEmpty();
    assertThat(runner.runs()).isOne();
  }

  @Test
  void aRunHasToMeetAllRestrictions() {
    runner.restrictRuns(run -> true);
    assertThat(runner.attempt(failing)).isPresent();

    runner.restrictRuns(run -> false);
    runner.restrictRuns(run -> true);
    assertThat(runner.attempt(failing)).isEmpty();
  }

  @Test
  void rejectionsAreRememberedUntilACandidateIsAccepted() {
    assertThat(runner.attempt(failing, 1)).isEmpty();
    assertThat(runner.attempt(named("other"))).isPresent();
    assertThat(runner.attempt(failing, 1)).isEmpty();

    assertThat(runner.runs()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"invalid, second, 3", "first, first, 1"})
  void aPassWithAnInvalidResultIsRepeatedWithValidCandidates(
      String first, String result, long runs) {
    ShrinkCandidateRunner validating = limitedTo(100);
    ShrinkPass renaming =
        (start, same) ->
            same.attempt(named(first)).or(() -> same.attempt(named("second"))).orElse(start);

    assertThat(validating.apply(renaming, sample).scenario().name()).isEqualTo(result);
    assertThat(validating.runs()).isEqualTo(runs);
  }

  @Test
  void aNestedPassEndsWithTheWorkOfTheOuterOne() {
    ShrinkPass endless =
        (start, same) -> {
          while (!same.isExhausted()) {
            same.addWork(1);
          }
          return start;
        };
    assertThat(runner.attempt(failing)).isPresent();

    ScenarioWithResult result =
        runner.applyWithin(7, (start, same) -> same.applyWithin(99, endless, start), sample);

    assertThat(result).isSameAs(sample);
    assertThat(runner.work()).isEqualTo(ShrinkCandidateRunner.workOf(sample) + 7);
  }

  @Test
  void aQuarterOfTheRunsIsReservedForTheLastPhase() {
    ShrinkCandidateRunner limited = limitedTo(4);
    assertThat(limited.end()).isEqualTo(ShrinkResult.End.SMALLEST);

    assertThat(IntStream.range(0, 5).filter(i -> limited.attempt(failing).isPresent()).count())
        .isEqualTo(3);
    assertThat(limited.end()).isEqualTo(ShrinkResult.End.OUT_OF_RUNS);

    limited.finish();
    assertThat(IntStream.range(0, 5).filter(i -> limited.attempt(failing).isPresent()).count())
        .isOne();
  }

  @Test
  void aQuarterOfTheTimeIsReservedForTheLastPhase() {
    ShrinkCandidateRunner limited = limitedTo(100);

    assertRunsOutAt(6000, limited);
    limited.finish();
    assertRunsOutAt(8000, limited);
  }

  private void assertRunsOutAt(long millis, ShrinkCandidateRunner limited) {
    cpuMillis = millis - 1;
    assertThat(limited.attempt(failing)).isPresent();
    cpuMillis = millis;
    assertThat(limited.attempt(failing)).isEmpty();
    assertThat(limited.end()).isEqualTo(ShrinkResult.End.OUT_OF_TIME);
  }

  @Test
  void anInterruptionEndsTheSearchButLeavesTimeForTheLastPhase() {
    ShrinkCandidateRunner limited = limitedTo(100);
    isInterrupted = true;

    assertThat(limited.end()).isEqualTo(ShrinkResult.End.OUT_OF_TIME);
    limited.finish();
    assertThat(limited.isExhausted()).isFalse();
  }

  @Test
  void progressFollowsTheLimitThatIsNearer() {
    ShrinkCandidateRunner limited = limitedTo(5);
    for (long millis : List.of(0L, 5000L, 5000L)) {
      cpuMillis = millis;
      assertThat(limited.attempt(failing)).isPresent();
    }

    assertThat(shares).containsExactly(1 / 4.0, 5 / 8.0, 3 / 4.0);
  }

  @Test
  void theRecoveryPhaseIsNeededOnlyForAFailureThatItDetects() {
    RunResult stalled = Failing.result(1, sample.violation().foundInRecovery());

    assertThat(runner.needsRecovery()).isFalse();
    assertThat(
            Failing.runner(new ScenarioWithResult(failing, stalled), any -> true).needsRecovery())
        .isTrue();
  }
}
