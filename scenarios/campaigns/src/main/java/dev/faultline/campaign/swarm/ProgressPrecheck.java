package dev.faultline.campaign.swarm;

import dev.faultline.campaign.HangException;
import dev.faultline.execution.SimulationFactory;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Simulates the start of a generated scenario, to see whether its network, timeouts and faults let
 * any operation succeed. The run has no flaw, so that generated scenarios never depend on one.
 */
record ProgressPrecheck(Protocols protocols, ProbeRunner probes) {
  /** The run is simulated in steps of this part of its duration, up to half of it. */
  private static final int STEPS = 64;

  private static final int MAX_REDRAWS = 3;

  /**
   * Returns the first draw or redraw that can serve a client, or else the first draw.
   *
   * @param redraw draws the scenario of an attempt; empty if it is invalid
   */
  Scenario select(Scenario first, IntFunction<Optional<Scenario>> redraw) {
    if (accepts(first)) {
      return first;
    }
    return IntStream.rangeClosed(1, MAX_REDRAWS)
        .mapToObj(redraw)
        .flatMap(Optional::stream)
        .filter(this::accepts)
        .findFirst()
        .orElse(first);
  }

  /**
   * Returns whether an operation succeeds in the first half, or the run fails: a system that never
   * serves a client may be stuck.
   *
   * @throws HangException if the run does not end
   */
  private boolean accepts(Scenario drawn) {
    Scenario flawless =
        drawn.edited(draft -> draft.system = drawn.system().withFlaw(Optional.empty()));
    return drawn.workload().isEmpty() || probes.run(listener -> progresses(flawless, listener));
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
