package dev.faultline.execution;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.util.Optional;

/** A run listener: it receives each run, so that a watchdog on another thread can monitor it. */
public interface Vigil {
  /** Ignores all runs. */
  Vigil NONE = (scenario, simulation) -> {};

  /**
   * Is called before a run is set up, and before it starts or resumes.
   *
   * @param simulation the run; empty while it is set up, which includes the start of its nodes
   */
  void sees(Scenario scenario, Optional<Simulation> simulation);
}
