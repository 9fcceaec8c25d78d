package dev.faultline.protocols.leaderless.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;

/** A run of one of the library's scenarios of {@code quorum-store}. */
record StoreRun(RunResult result) {
  static final String CONFIG = "system.config.";

  /** Runs a scenario without its gates, with overrides as for {@code --set}; it must pass. */
  static StoreRun run(String name, String... overrides) {
    return new StoreRun(
        Scenarios.runPassing(
            load(name, List.of(Scenarios.prepend("checks=[quorum-store]", overrides)))));
  }

  static Scenario load(String name, List<String> overrides) {
    return Scenarios.load("quorum-store/" + name, overrides.toArray(String[]::new));
  }

  static RunResult simulate(String name, List<String> overrides) {
    return Scenarios.run(load(name, overrides));
  }

  /** Runs an inline scenario, which must break no check. */
  static StoreRun of(String yaml, String... overrides) {
    return new StoreRun(Scenarios.runWithoutViolations(Scenarios.parse(yaml, overrides)));
  }

  /** Returns how many operations failed or timed out. */
  long lost() {
    return result.traffic().classes().total()
        - result.traffic().classes().of(OperationClass.SUCCEEDED);
  }

  boolean reports(DiagnosticType type) {
    return result.measurements().diagnostics().stream().anyMatch(type::matches);
  }

  List<String> notes() {
    return result.measurements().notes();
  }

  double figure(String key) {
    MetricValue value = result.measurements().value(key).orElseThrow();
    assertThat(value.caveat()).isEmpty();
    return value.knownAmount().orElseThrow();
  }

  /**
   * Returns what clients saw before the recovery: the value of a read, or how an operation ended.
   */
  List<String> answers() {
    return result.history().stream()
        .filter(operation -> operation.intended() < result.duration())
        .map(StoreRun::answer)
        .toList();
  }

  private static String answer(Operation operation) {
    return switch (operation.outcome()) {
      case Outcome.Ok<?>(KvResult.Found found) -> found.value().orElse("absent");
      case Outcome.Ok<?> written -> "ok";
      case Outcome.Failed<?>(String reason) -> reason;
      case Outcome.Unknown<?> unknown -> "timeout";
    };
  }
}
