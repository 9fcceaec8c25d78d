package dev.faultline.protocols.balancer.scenarios;

import dev.faultline.history.OperationSummary;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;

/** Runs scenarios of the library's folder {@code balancer}. */
final class Runs {

  private Runs() {}

  static RunResult run(String story, String... overrides) {
    return Scenarios.run(load(story, overrides));
  }

  static RunResult run(Protocols protocols, String story, String... overrides) {
    return Scenarios.run(
        new ScenarioLoader(protocols)
            .load(Scenarios.file("balancer/" + story), List.of(overrides))
            .prepare(protocols));
  }

  /** The warnings about a story's settings. */
  static List<String> warnings(String story, String... overrides) {
    return Scenarios.settingWarnings(load(story, overrides));
  }

  /** A story that has not begun. */
  static Simulation simulation(String story, String... overrides) {
    return Scenarios.simulation(load(story, overrides));
  }

  private static Scenario load(String story, String... overrides) {
    return Scenarios.load("balancer/" + story, overrides);
  }

  static String policy(String word) {
    return "system.config.policy=" + word;
  }

  static double meanMillis(RunResult result) {
    return result.traffic().latencies().mean() / 1e6;
  }

  static double failedShare(RunResult result) {
    OperationSummary.Outcomes outcomes = result.traffic().outcomes();
    return 1 - (double) outcomes.ok() / outcomes.total();
  }
}
