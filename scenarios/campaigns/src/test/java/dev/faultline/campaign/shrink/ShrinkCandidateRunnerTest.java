package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import org.junit.jupiter.api.Test;

class ShrinkCandidateRunnerTest {
  private final Scenario failing = Failing.library("raft/flaw-r13-match-set-back");
  private final ScenarioWithResult sample = Failing.run(failing);
  private final ShrinkCandidateRunner runner = Failing.runner(sample, candidate -> true);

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
}
