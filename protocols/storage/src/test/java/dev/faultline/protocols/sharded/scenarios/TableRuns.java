package dev.faultline.protocols.sharded.scenarios;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;

/** Runs scenarios of the sharded store, with overrides as for {@code --set}. */
final class TableRuns {
  static final String CONFIG = "system.config.";

  private TableRuns() {}

  /** Runs a library scenario without its gates. */
  static RunResult run(String name, String... overrides) {
    return run(
        Scenarios.load(
            "sharded-store/" + name,
            Scenarios.prepend("checks=[sharded-store, linearizable]", overrides)));
  }

  static RunResult run(Scenario scenario) {
    return Scenarios.runPassing(scenario);
  }

  static double figure(RunResult result, String key) {
    return result.measurements().value(key).orElseThrow().amount();
  }
}
