package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SimulationStartListenerTest {
  private record IdleListener(String name, List<String> calls) implements SimulationStartListener {
    @Override
    public void onProgress(Scenario scenario, Optional<Simulation> simulation) {}

    @Override
    public void onIdle() {
      calls.add(name);
    }
  }

  /** A watchdog that missed this would take the work after a run for a hang. */
  @Test
  void bothOfTwoListenersLearnThatTheThreadIsIdle() {
    List<String> calls = new ArrayList<>();

    new IdleListener("first", calls).and(new IdleListener("second", calls)).onIdle();

    assertThat(calls).containsExactly("first", "second");
  }
}
