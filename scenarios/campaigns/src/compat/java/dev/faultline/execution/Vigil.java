package dev.faultline.execution;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.util.Optional;

/**
 * @deprecated Use {@link SimulationStartListener}.
 */
@Deprecated
public interface Vigil {
  Vigil NONE = (scenario, simulation) -> {};

  void sees(Scenario scenario, Optional<Simulation> simulation);
}
