package dev.faultline.protocols.leaderless.scenarios;

import static dev.faultline.protocols.leaderless.scenarios.StoreRun.CONFIG;
import static dev.faultline.protocols.leaderless.scenarios.StoreRun.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Reproduces Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums",
 * for N = 3 and R = W = 1. {@code docs/reference/real-systems.md} explains the tolerances.
 */
@Tag("nightly")
class PublishedStalenessTest {
  private static final int SEED = Integer.getInteger("faultline.staleness.seed", 1);

  private record Freshness(double percentAtZero, double millisToFresh) {}

  private static Freshness measure(String fit, int writes, String... overrides) {
    Stream<String> load =
        Stream.of(
            "seed=" + SEED,
            "duration=" + writes / 100 + "s",
            "workload={clients: 1, rate: 100/s, keys: {count: 2000}, mix: {put: 100%}}",
            "checks=[{availability: {atLeast: 100%}}]");
    StoreRun run =
        run("staleness", Stream.concat(load, Stream.of(overrides)).toArray(String[]::new));
    Freshness measured =
        new Freshness(100 * run.figure("freshAtZero"), run.figure("timeToFresh") / 1e6);
    System.out.println(fit + ", seed " + SEED + ": " + measured);
    return measured;
  }

  @Test
  void stalenessOnSolidStateDrivesIsAsPublished() {
    Freshness measured =
        measure(
            "LNKD-SSD",
            60_000,
            CONFIG + "freshnessProbe=[1.6ms, 2.4ms]",
            """
            network.delays[0].by={mixture: [
              {share: 91.22%, of: {pareto: {least: 235us, shape: 10}}},
              {share: 8.78%, of: {exponential: {mean: 602.4us}}}]}\
            """);
    assertThat(measured.percentAtZero()).isCloseTo(97.4, within(1.0));
    assertThat(measured.millisToFresh()).isCloseTo(1.85, withinPercentage(15));
  }

  /**
   * The paper's model gives 52.1 ms, and 15 % above its published 45.5 ms is 52.3 ms, so half of
   * all seeds would miss that bound. It is widened by two standard errors.
   */
  @Test
  void stalenessOnSpinningDisksIsAsPublished() {
    double standardErrorMillis = 3;
    Freshness measured = measure("LNKD-DISK", 100_000, CONFIG + "freshnessProbe=[42ms, 64ms]");
    assertThat(measured.percentAtZero()).isCloseTo(43.9, within(1.0));
    assertThat(measured.millisToFresh())
        .isCloseTo(45.5, within(0.15 * 45.5 + 2 * standardErrorMillis))
        .isCloseTo(52.1, within(3 * standardErrorMillis));
  }
}
