package dev.faultline.fault;

import static dev.faultline.testkit.scenario.Scenarios.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.Duration;

/** Writes, replays and shrinks scenarios, each through its text. */
final class StoredFaults {
  private StoredFaults() {}

  static String text(Scenario scenario) {
    return new ScenarioWriter(PROTOCOLS).printBriefly(scenario);
  }

  /** Runs a scenario, and checks that its text and its recorded faults give the same run. */
  static RunResult runAndReplay(Scenario scenario) {
    assertThat(Scenarios.parse(text(scenario))).isEqualTo(scenario);
    RunResult result = Scenarios.run(scenario);
    Scenario recorded =
        scenario.edited(
            draft -> draft.faults = result.actions().stream().<Fault>map(Fault.Once::new).toList());
    assertThat(Scenarios.run(Scenarios.parse(text(recorded))).fingerprint())
        .isEqualTo(result.fingerprint());
    return result;
  }

  static Scenario shrunk(Scenario scenario) {
    Shrinker shrinker =
        new Shrinker(PROTOCOLS, "1.0", new ShrinkLimits(300, Duration.ofMinutes(10)));
    return Scenarios.parse(text(shrinker.shrink(scenario).orElseThrow().scenario()));
  }
}
