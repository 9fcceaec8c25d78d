package dev.faultline.standin;

import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;

/** Scenarios with one stand-in as the server {@code n1}. */
final class StandInRuns {

  private StandInRuns() {}

  static Scenario of(Class<?> standIn, String... overrides) {
    return Scenarios.parse(
        """
        duration: 1s
        system:
          protocol: program
          nodes: 1
          config: { main: %s, maxDown: 1 }
        """
            .formatted(standIn.getName()),
        overrides);
  }

  static String finalCheck(Class<?> check) {
    return "system.config.finalCheck={main: " + check.getName() + ", within: 1ms}";
  }

  static String client(Class<?> adapter) {
    return "system.config.client={main: " + adapter.getName() + "}";
  }
}
