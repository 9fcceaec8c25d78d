package dev.faultline.output.support;

import dev.faultline.campaign.OlderFailures;
import dev.faultline.campaign.swarm.BaseScenarioSeedSelector;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.Execution;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The scenario that a command's options select, with its file and the available protocols. */
public final class SelectedScenario {
  private final ClassPathOption classPath;
  private final Protocols protocols;
  private final Scenario scenario;
  private final Path file;
  private final List<String> overrides;
  private final boolean drawn;
  private final List<Diagnostic> ofInput = new ArrayList<>();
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
    this.classPath = options.classPath();
    this.protocols = classPath.protocols();
    this.file = file;
    this.overrides = options.overrides();
    // The parent JVM has printed the same remarks.
    Consumer<String> remarks = OptimizingJvmLauncher.isChild() ? line -> {} : environment::remark;
    ScenarioLoader loader = new ScenarioLoader(protocols).reportingTo(ofInput::add);
    Scenario loaded =
        options
            .translated()
            .map(translated -> translated.load(loader, overrides, remarks))
            .orElseGet(() -> loader.load(file, overrides));
    options.translated().ifPresent(translated -> ofInput.addAll(translated.diagnostics()));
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

  /** Returns the options with the seed that reproduces an older failure, if its own does not. */
  public Optional<ScenarioOptions> withFailingSeed(CliEnvironment environment) {
    boolean isFailure = scenario.found().isPresent() || file.endsWith(CampaignFolder.FOUND);
    return !isFailure || options.seed().isPresent() || drawn
        ? Optional.empty()
        : Optional.of(
                OlderFailures.withFailingSeed(
                        scenario, protocols, hangTimeout, environment::isCancelled)
                    .seed())
            .filter(seed -> seed != scenario.seed())
            .map(options::withSeed);
  }

  /** Returns the run of an older failure that still fails, and any other selection unchanged. */
  public SelectedScenario reproducing(CliEnvironment environment) {
    Optional<ScenarioOptions> failing = withFailingSeed(environment);
    if (failing.isEmpty()) {
      return this;
    }
    SelectedScenario other = new SelectedScenario(environment, failing.get(), hangTimeout);
    environment.complain(
        "faultline: showing seed "
            + other.scenario().seed()
            + ", because this older failure no longer occurs with its own seed");
    return other;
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
   * Returns the diagnostics that are known before a run. A randomly drawn (swarm) scenario gets
   * them only for its input, and for stated faults beyond the fault budget: generated faults may
   * interrupt service, but stay within the protocol's guarantees.
   */
  public Diagnostics diagnostics() {
    if (drawn) {
      return inputDiagnostics()
          .and(
              FaultBudgetCheck.excess(scenario, protocols).stream()
                  .map(CommonDiagnostics.BROKEN_ASSUMPTION::of)
                  .toList());
    }
    return ScenarioDiagnostics.of(scenario, protocols, ofInput)
        .and(ScenarioDiagnostics.ofOverrides(scenario, overrides));
  }

  /** Leaves out the fault budget, for a command that shows no losses which it could explain. */
  public Diagnostics diagnosticsForInspection() {
    return diagnostics().except(CommonDiagnostics.BEYOND_BUDGET::matches);
  }

  /** Returns only those of the input, for a command that does not run the scenario as it is. */
  public Diagnostics inputDiagnostics() {
    return ScenarioDiagnostics.redacted(scenario, protocols, ofInput);
  }

  /** Prepares the execution, whose runs have the {@link #diagnostics}. */
  public Execution execution(boolean keepGoing) {
    Execution execution =
        classPath.execution(scenario, protocols, keepGoing).withDiagnostics(diagnostics());
    return drawn ? execution.allowingUntestedRuns() : execution;
  }
}
