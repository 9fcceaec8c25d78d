package dev.faultline.testkit.scenario;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.List;

/** A scenario in a test's own text, to be run with overrides. */
public record InlineTestScenario(String text) {
  public Scenario load(String... overrides) {
    return Scenarios.parse(text, overrides);
  }

  public RunResult run(String... overrides) {
    return Scenarios.run(load(overrides));
  }

  public List<String> warnings(String... overrides) {
    return Scenarios.settingWarnings(load(overrides));
  }

  public static double medianMillis(RunResult result) {
    return (double) result.latency().orElseThrow().p50() / 1e6;
  }
}
