package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;

/** Shrinks scenarios with a workload, and checks that the resulting file replays. */
abstract class LoadShrinkingFixture {
  static ShrinkResult shrink(String text, long runs) {
    return shrink(Failing.text(text), runs);
  }

  static ShrinkResult shrink(Scenario scenario, long runs) {
    return new Shrinker(Failing.PROTOCOLS, "9.9", Failing.EFFORT.withRuns(runs))
        .shrink(scenario)
        .orElseThrow();
  }

  /** The text of its file, which loads and gives the same run. */
  static String replayed(ShrinkResult minimal) {
    String text = MinimalScenarioFormatter.of(minimal, Failing.PROTOCOLS, "replay");
    RunResult again = new SeedRunner(Failing.PROTOCOLS).run(Failing.text(text)).result();
    assertThat(again.fingerprint()).isEqualTo(minimal.result().fingerprint());
    assertThat(again.violations().getFirst().check()).isEqualTo(minimal.violation().check());
    return text;
  }
}
