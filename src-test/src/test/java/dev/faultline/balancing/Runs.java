package dev.faultline.balancing;

import dev.faultline.history.Tally;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.SettingWarnings;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs scenarios of the library's folder {@code balancer}. */
final class Runs {
  static final Path ROOT = Path.of(System.getProperty("faultline.root", "."));
  private static final Protocols INSTALLED = Protocols.installed();

  private Runs() {}

  static RunResult run(String story, String... overrides) {
    return run(INSTALLED, story, overrides);
  }

  static RunResult run(Protocols protocols, String story, String... overrides) {

    PreparedRun run =
        new ScenarioLoader(protocols).load(file(story), List.of(overrides)).prepare(protocols);
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    return new Simulation(run.deployment(), run.settings(), options).run();
  }

  /** The warnings about a story's settings. */
  static List<String> warnings(String story, String... overrides) {
    Scenario scenario = new ScenarioLoader(INSTALLED).load(file(story), List.of(overrides));
    PreparedRun run = scenario.prepare(INSTALLED);
    return Stream.concat(
            SettingWarnings.of(scenario, run.settings(), INSTALLED).stream(),
            run.deployment().misfits(run.settings()).stream().map(Misfit::sentence))
        .toList();
  }

  /** A story that has not begun. */
  static Simulation simulation(String story, String... overrides) {
    PreparedRun run =
        new ScenarioLoader(INSTALLED).load(file(story), List.of(overrides)).prepare(INSTALLED);
    return new Simulation(run.deployment(), run.settings(), run.options());
  }

  static Path file(String story) {
    return ROOT.resolve("scenarios/library/balancer/" + story + ".yaml");
  }

  static String policy(String word) {
    return "system.config.policy=" + word;
  }

  static double meanMillis(RunResult result) {
    return result.traffic().latencies().mean() / 1e6;
  }

  static double failedShare(RunResult result) {
    Tally.Outcomes outcomes = result.traffic().outcomes();
    return 1 - (double) outcomes.ok() / outcomes.total();
  }
}
