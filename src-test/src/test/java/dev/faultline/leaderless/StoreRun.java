package dev.faultline.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A run of one of the library's scenarios of {@code quorum-store}. */
record StoreRun(RunResult result) {
  static final String CONFIG = "system.config.";

  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Path FOLDER =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library/quorum-store");

  /** Runs a scenario without its gates, with overrides as for {@code --set}; it must pass. */
  static StoreRun run(String name, String... overrides) {
    RunResult result =
        simulate(
            name, Stream.concat(Stream.of("checks=[quorum-store]"), Stream.of(overrides)).toList());
    assertThat(result.verdict())
        .as("%s %s", result.violations(), result.undecided())
        .isEqualTo(Verdict.PASS);
    return new StoreRun(result);
  }

  static Scenario load(String name, List<String> overrides) {
    return new ScenarioLoader(PROTOCOLS).load(FOLDER.resolve(name + ".yaml"), overrides);
  }

  static RunResult simulate(String name, List<String> overrides) {
    PreparedRun run = load(name, overrides).prepare(PROTOCOLS);
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    return new Simulation(run.deployment(), run.settings(), options).run();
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
