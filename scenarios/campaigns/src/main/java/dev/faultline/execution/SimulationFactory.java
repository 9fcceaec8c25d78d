package dev.faultline.execution;

import dev.faultline.check.FactObserver;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.SetUpProgress;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns a scenario into a simulation. Single runs, campaigns, the shrinker and the debugger all
 * start here. An instance can start only one simulation, because its checks hold state.
 */
public final class SimulationFactory {
  private final Scenario scenario;
  private final SimulationStartListener listener;
  private final PreparedRun prepared;

  /**
   * Prepares the deployment, the settings and the checks of the scenario.
   *
   * @param listener the listener for hang detection; it is notified before the preparation, and
   *     again when the simulation exists
   */
  public SimulationFactory(
      Scenario scenario, Protocols protocols, SimulationStartListener listener) {
    this(scenario, listener, () -> scenario.prepare(protocols));
  }

  private SimulationFactory(
      Scenario scenario, SimulationStartListener listener, Supplier<PreparedRun> preparation) {
    this.scenario = scenario;
    this.listener = listener;
    listener.onProgress(scenario, Optional.empty());
    this.prepared = preparation.get();
  }

  /** Like the constructor, for a run that checks nothing. */
  public static SimulationFactory withoutChecks(
      Scenario scenario, Protocols protocols, SimulationStartListener listener) {
    return new SimulationFactory(
        scenario, listener, () -> scenario.prepareWithoutChecks(protocols));
  }

  public PreparedRun prepared() {
    return prepared;
  }

  /**
   * Creates the simulation with the scenario's checks. Creating it also starts the simulated nodes.
   *
   * @param observers see every fact, after the scenario's own observers
   */
  public Simulation start(Options options, List<FactObserver> observers) {
    Options all = prepared.watching(options);
    for (FactObserver observer : observers) {
      all = all.observing(observer);
    }
    Simulation simulation =
        SetUpProgress.observe(
            prepared.deployment(),
            prepared.settings(),
            all,
            () -> listener.onProgress(scenario, Optional.empty()));
    listener.onProgress(scenario, Optional.of(simulation));
    return simulation;
  }

  public Simulation start(Options options) {
    return start(options, List.of());
  }
}
