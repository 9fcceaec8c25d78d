package dev.faultline.execution;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.util.Optional;

/** A listener for each simulation that a thread starts, so that a watchdog can detect hangs. */
public interface SimulationStartListener {
  SimulationStartListener NONE = (scenario, simulation) -> {};

  /**
   * Is called before a run is set up, after each step of that, and before it starts or resumes.
   *
   * @param simulation the run; empty while it is set up, which includes the start of its nodes
   */
  void onProgress(Scenario scenario, Optional<Simulation> simulation);

  /** Is called when the thread runs no code of the system until the next {@link #onProgress}. */
  default void onIdle() {}

  /** Returns a listener that calls this one and then the other. */
  default SimulationStartListener and(SimulationStartListener other) {
    SimulationStartListener first = this;
    return new SimulationStartListener() {
      @Override
      public void onProgress(Scenario scenario, Optional<Simulation> simulation) {
        first.onProgress(scenario, simulation);
        other.onProgress(scenario, simulation);
      }

      @Override
      public void onIdle() {
        first.onIdle();
        other.onIdle();
      }
    };
  }
}
