package dev.faultline.campaign.run;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Orchestration;

/**
 * Recognizes a system that runs containers. It is the user's own architecture, so fuzzing and
 * shrinking keep it and its load: a failure of any other would say nothing about it.
 */
public final class ContainerSystemDetector {

  private ContainerSystemDetector() {}

  /** Returns whether the scenario has such a system. It deploys the system, so keep the result. */
  public static boolean isIn(Scenario scenario, Protocols protocols) {
    return Orchestration.of(protocols.deploy(scenario.system())).isPresent();
  }
}
