package dev.faultline.explore;

import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.network.NetworkSettings;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.RequiredSimulatorFeatures;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.Durations;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses the systems and settings whose behaviour the search would not model. */
final class Explorability {
  private Explorability() {}

  /** Refuses what cannot even be prepared cheaply. */
  static void require(Scenario scenario) {
    if (scenario.system().hasExternalProcesses()) {
      throw new NotExplorableException(
          "explore cannot read the state of the processes that the protocol "
              + scenario.system().protocol()
              + " runs; use fuzz");
    }
  }

  /**
   * @param beyondBudget whether to search although the system's timing assumptions do not hold
   */
  static void require(Scenario scenario, PreparedRun run, boolean beyondBudget) {
    String protocol = scenario.system().protocol();
    Deployment<?> system = run.deployment();
    NetworkSettings network = run.settings().network();
    ScheduleSupport.obstacle("explore", scenario, system).ifPresent(Explorability::refuse);
    refuseIf(
        network.classes().stream()
            .anyMatch(links -> links.settings().fifo() != network.link().fifo()),
        "explore needs all links to be fifo, or none");

    refuseIf(
        RequiredSimulatorFeatures.of(system).handlerFacts(),
        "the invariants of "
            + protocol
            + " follow the numbers of events, which explore does not keep");
    refuseIf(
        !run.settings().disk().checksums() || run.settings().disk().holes(),
        "explore has no model of disks with holes or without checksums");
    timingAssumption(system)
        .filter(any -> !beyondBudget)
        .ifPresent(assumption ->
            refuse(
                "the safety of "
                    + protocol
                    + " depends on "
                    + assumption
                    + ", and explore lets timers and messages take any time; --beyond-budget searches anyway"));
  }

  /** Describes the first assumption about time that the system, or one of its groups, makes. */
  static Optional<String> timingAssumption(Deployment<?> system) {
    FaultBudget budget =
        system.groups().keySet().stream()
            .map(system::budget)
            .reduce(system.budget(), FaultBudget::and);
    TimingAssumption timing = budget.timing();
    return Stream.of(
            Optional.of("bounded clock drift")
                .filter(any -> budget.clocks() instanceof ClockAssumption.Rates),
            timing.delay().map(most -> "messages arriving within " + Durations.format(most)),
            Optional.of("a network without partitions").filter(any -> timing.connected()),
            timing.pause().map(most -> "pauses of at most " + Durations.format(most)),
            Optional.of("wall clocks that never jump").filter(any -> timing.steadyClocks()))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static void refuseIf(boolean condition, String reason) {
    if (condition) {
      refuse(reason);
    }
  }

  private static void refuse(String reason) {
    throw new NotExplorableException(reason);
  }
}
