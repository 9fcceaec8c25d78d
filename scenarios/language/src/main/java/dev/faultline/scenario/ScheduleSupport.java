package dev.faultline.scenario;

import dev.faultline.scenario.fault.ContainerFaultDescriptor;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RequiredSimulatorFeatures;
import dev.faultline.simulation.RunResourceProvider;
import dev.faultline.simulation.capability.OnDemandNodes;
import dev.faultline.simulation.capability.SetUpPhase;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which systems a schedule cannot drive, and which commands cannot use one. */
public final class ScheduleSupport {
  private ScheduleSupport() {}

  /**
   * Returns why the steps of a schedule cannot drive a system.
   *
   * @param subject what would take the steps, as the subject of the sentence
   */
  public static Optional<String> obstacle(String subject, Scenario scenario, Deployment<?> system) {
    String protocol = scenario.system().protocol();
    if (scenario.system().hasExternalProcesses()) {
      return Optional.of(
          subject + " cannot drive the processes that the protocol " + protocol + " runs");
    }
    if (ContainerFaultDescriptor.runsContainers(system)
        || Stream.of(OnDemandNodes.class, RunResourceProvider.class, SetUpPhase.class)
            .anyMatch(type -> system.capability(type).isPresent())) {
      return Optional.of(
          subject + " supports only servers and clients, and " + protocol + " has other nodes");
    }
    if (RequiredSimulatorFeatures.of(system).tcp()) {
      return Optional.of(
          subject + " has no model of TCP connections, which " + protocol + " needs");
    }
    return scenario
        .network()
        .tcp()
        .map(any ->
            subject
                + " has no model of TCP connections; use 'network: { fifo: true }' if order is all that "
                + protocol
                + " needs");
  }

  /**
   * Refuses a scenario with a schedule where its run would be varied.
   *
   * @param user the command, option or class that would vary it
   */
  public static void refuseToVary(Scenario scenario, String user) {
    refuse(
        scenario,
        user
            + " varies faults and timing, which the scenario's schedule fixes; use 'run' to take its steps, or 'explore' to search from their end");
  }

  /** Like {@link #refuseToVary}, where the figures of its run would be shown. */
  public static void refuseToMeasure(Scenario scenario, String user) {
    refuse(
        scenario,
        user
            + " shows latency and availability, which a run with a schedule does not measure; use 'run' with --set");
  }

  private static void refuse(Scenario scenario, String why) {
    if (scenario.schedule().isPresent()) {
      throw new ScenarioException(scenario.name() + ": " + why);
    }
  }
}
