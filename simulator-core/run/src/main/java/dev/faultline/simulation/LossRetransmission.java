package dev.faultline.simulation;

import static dev.faultline.simulation.SimulationCorrection.LOST_REQUESTS_ARE_RETRANSMITTED;

import dev.faultline.values.Semantics;

/** The extension of {@link RunSettings} that has lost messages retransmitted one by one. */
public record LossRetransmission() {

  /** Returns whether a system has it unless the scenario states {@code network.tcp}. */
  public static boolean isDefaultOf(Deployment<?> system, Semantics semantics) {
    return LOST_REQUESTS_ARE_RETRANSMITTED.appliesIn(semantics)
        && GuardedDeployment.call(
            system,
            RunRequirements.class,
            "hasConnectionPerRequest",
            RunRequirements::hasConnectionPerRequest,
            false);
  }

  /** Returns whether a run retransmits lost messages, in this way or with {@code network.tcp}. */
  public static boolean occursIn(RunSettings run) {
    return run.network().tcp().isPresent()
        || run.extensions().get(LossRetransmission.class).isPresent();
  }
}
