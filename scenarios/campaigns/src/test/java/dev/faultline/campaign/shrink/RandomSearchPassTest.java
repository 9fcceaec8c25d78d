package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RandomSearchPassTest {
  /** It fails at any length, and its cost is roughly proportional to its length. */
  private static final Scenario TOO_SLOW =
      Failing.text(
          """
          system: { protocol: balancer }
          workload: { clients: 4, rate: 250/s, work: 10ms }
          checks: [{ latency: { p99: "< 9ms" } }]
          """);

  private static final long BUDGET = 50_000;

  private final Scenario defaults = new ScenarioWriter(Failing.PROTOCOLS).defaults(TOO_SLOW);
  private final RandomSearchPass pass =
      new RandomSearchPass(
          List.of(new VariationGenerator(new SettingsShrinker(defaults))),
          new ScenarioCostFunction(defaults),
          sample -> BUDGET,
          0);

  @Test
  void onlyASignificantGainRenewsTheBudget() {
    assertThat(workSpent(1_000)).isBetween(BUDGET, BUDGET + 1_000);
    assertThat(workSpent(950)).as("after a small gain").isZero();
    assertThat(workSpent(500)).as("after a large gain").isBetween(BUDGET, BUDGET + 1_000);
  }

  /** Returns the work that the pass spends on a run of this length if no candidate is permitted. */
  private long workSpent(long millis) {
    ScenarioWithResult sample =
        Failing.run(TOO_SLOW.edited(draft -> draft.duration = Duration.ofMillis(millis)));
    ShrinkCandidateRunner runner = Failing.runner(sample, candidate -> false);
    pass.shrink(sample, runner);
    return runner.work();
  }
}
