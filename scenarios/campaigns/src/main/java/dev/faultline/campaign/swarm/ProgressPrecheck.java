package dev.faultline.campaign.swarm;

import dev.faultline.campaign.HangException;
import dev.faultline.campaign.WatchdogTaskRunner;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.Optional;

/**
 * Simulates the start of a generated scenario, to see whether its network, timeouts and faults let
 * any operation succeed. The run has no flaw, so that generated scenarios never depend on one.
 */
record ProgressPrecheck(Protocols protocols, Duration hangTimeout) {
  /** The run is simulated in steps of this part of its duration, up to half of it. */
  private static final int STEPS = 64;

  /**
   * Returns whether an operation succeeds in the first half, or the run fails: a system that never
   * serves a client may be stuck.
   *
   * @throws HangException if the run does not end
   */
  boolean accepts(Scenario drawn) {
    Scenario flawless =
        drawn.edited(draft -> draft.system = drawn.system().withFlaw(Optional.empty()));
    return drawn.workload().isEmpty()
        || WatchdogTaskRunner.call(hangTimeout, listener -> progresses(flawless, listener));
  }

  private boolean progresses(Scenario scenario, SimulationStartListener listener) {
    Simulation simulation =
        new SimulationFactory(scenario, protocols, listener).start(Options.DEFAULT);
    for (int step = 1; step <= STEPS / 2 && !simulation.isStopped(); step++) {
      simulation.runUntil(scenario.duration().multipliedBy(step).dividedBy(STEPS));
      if (simulation.hasSuccessfulOperation()) {
        simulation.abandon();
        return true;
      }
    }
    return !simulation.run().violations().isEmpty();
  }
}
