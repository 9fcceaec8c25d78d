package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RandomVariationPassTest {
  /** It fails at any length, and its cost is roughly proportional to its length. */
  private static final Scenario TOO_SLOW =
      Failing.text(
          """
          system: { protocol: balancer }
          workload: { clients: 4, rate: 250/s, work: 10ms }
          checks: [{ latency: { p99: "< 9ms" } }]
          """);

  private final Scenario defaults = new ScenarioWriter(Failing.PROTOCOLS).defaults(TOO_SLOW);
  private final RandomVariationPass pass =
      new RandomVariationPass(
          new SettingsShrinker(defaults), new ScenarioCostFunction(defaults), 0);

  @Test
  void onlyASignificantGainStartsAnotherLongSearch() {
    assertThat(variationsTried(1_000)).isGreaterThan(1_000);
    assertThat(variationsTried(900)).as("after a small gain").isBetween(1, 200);
    assertThat(variationsTried(500)).as("after a large gain").isGreaterThan(1_000);
  }

  /** Counts the variations of a run of this length that the pass proposes if all are rejected. */
  private int variationsTried(long millis) {
    Scenario scenario = TOO_SLOW.edited(draft -> draft.duration = Duration.ofMillis(millis));
    ScenarioWithResult sample =
        new ScenarioWithResult(scenario, new SeedRunner(Failing.PROTOCOLS).run(scenario).result());
    AtomicInteger proposed = new AtomicInteger();
    pass.shrink(
        sample,
        new ShrinkCandidateRunner(
            Failing.PROTOCOLS,
            FailureToPreserve.of(sample.result()).orElseThrow(),
            candidate -> {
              proposed.incrementAndGet();
              return false;
            },
            candidate -> true,
            Failing.EFFORT,
            Progress.NONE,
            SimulationStartListener.NONE,
            () -> false,
            CpuTimeClock::ofThread));
    return proposed.get();
  }
}
