package dev.faultline.cli.support;

import dev.faultline.campaign.swarm.BaseScenarioSeedSelector;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.Execution;
import dev.faultline.execution.ScenarioWarnings;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The scenario that a command's options select, with its file and the available protocols. */
public final class SelectedScenario {
  private final CliEnvironment environment;
  private final ClassPathOption classPath;
  private final Protocols protocols;
  private final Scenario scenario;
  private final Path file;
  private final List<String> overrides;
  private final boolean drawn;
  private final ScenarioOptions options;
  private final Duration hangTimeout;

  /** Finds and loads the scenario, or throws {@link dev.faultline.scenario.ScenarioException}. */
  public SelectedScenario(CliEnvironment environment, ScenarioOptions options) {
    this(environment, options, Swarm.DEFAULT_HANG_TIMEOUT);
  }

  /**
   * The {@code hangTimeout} applies to the runs with which {@code --swarm} generates a scenario.
   */
  public SelectedScenario(
      CliEnvironment environment, ScenarioOptions options, Duration hangTimeout) {
    this(
        environment,
        options,
        options
            .translated()
            .map(TranslatedScenario::file)
            .orElseGet(() -> environment.findScenario(options.scenario())),
        hangTimeout);
  }

  /** Loads this file in place of the one that the options name. */
  public SelectedScenario(
      CliEnvironment environment, ScenarioOptions options, Path file, Duration hangTimeout) {
    this.environment = environment;
    this.classPath = options.classPath();
    this.protocols = classPath.protocols();
    this.file = file;
    this.overrides = options.overrides();
    // The parent JVM has printed the same notes.
    Consumer<String> notes = OptimizingJvmLauncher.isChild() ? note -> {} : environment::remark;
    ScenarioLoader loader = new ScenarioLoader(protocols, notes);
    Scenario loaded =
        options
            .translated()
            .map(translated -> translated.load(loader, overrides, notes))
            .orElseGet(() -> loader.load(file, overrides));
    this.options = options;
    this.hangTimeout = hangTimeout;
    Scenario seeded = seeded(loaded);
    this.drawn = options.swarm() && !BaseScenarioSeedSelector.includes(seeded, seeded.seed());
    this.scenario = drawnIfSwarm(seeded);
  }

  private Scenario seeded(Scenario loaded) {
    return options.seed().map(loaded::withSeed).orElse(loaded);
  }

  private Scenario drawnIfSwarm(Scenario seeded) {
    return options.swarm()
        ? new Swarm(protocols).withHangTimeout(hangTimeout).scenario(seeded, seeded.seed())
        : seeded;
  }

  /** Returns the scenario that the options select apart from {@code --set}. */
  public Scenario withoutOverrides() {
    return drawnIfSwarm(seeded(new ScenarioLoader(protocols).load(file, List.of())));
  }

  public Protocols protocols() {
    return protocols;
  }

  public Scenario scenario() {
    return scenario;
  }

  public Path file() {
    return file;
  }

  /**
   * Prepares the execution and prints the scenario's warnings. A randomly drawn (swarm) scenario
   * gets them only for stated faults beyond the fault budget: generated faults may interrupt
   * service, but stay within the protocol's guarantees.
   */
  public Execution execution(boolean keepGoing) {
    if (drawn) {
      FaultBudgetCheck.excess(scenario, protocols).forEach(environment::warn);
    } else {
      ScenarioWarnings.of(scenario, protocols).forEach(environment::warn);
      ScenarioWarnings.ofOverrides(scenario, overrides).forEach(environment::warn);
    }
    return classPath.execution(scenario, protocols, keepGoing);
  }
}
