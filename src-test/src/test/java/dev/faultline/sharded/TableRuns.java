package dev.faultline.sharded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.figures.MetricValue;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs scenarios of the sharded store, with overrides as for {@code --set}. */
final class TableRuns {
  static final Protocols PROTOCOLS = Protocols.installed();
  static final String CONFIG = "system.config.";
  private static final Path FOLDER =
      Path.of(System.getProperty("faultline.root", "."), "scenarios/library/sharded-store");

  private TableRuns() {}

  /** Runs a library scenario without its gates. */
  static RunResult run(String name, String... overrides) {
    List<String> all = new ArrayList<>(List.of("checks=[sharded-store, linearizable]"));
    all.addAll(List.of(overrides));
    return run(load(name, all));
  }

  static Scenario load(String name, List<String> overrides) {
    return new ScenarioLoader(PROTOCOLS).load(FOLDER.resolve(name + ".yaml"), overrides);
  }

  static RunResult run(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    RunResult result = new Simulation(run.deployment(), run.settings(), run.options()).run();
    assertThat(result.verdict())
        .as("%s %s", result.violations(), result.undecided())
        .isEqualTo(Verdict.PASS);
    return result;
  }

  static double figure(RunResult result, String key) {
    return ((MetricValue.Exact) result.measurements().value(key).orElseThrow()).amount();
  }
}
