package dev.faultline.execution;

import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingWarnings;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.budget.ArrivalsOutlook;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.FaultOutlook;
import dev.faultline.scenario.budget.NetworkOutlook;
import dev.faultline.scenario.budget.RestartOutlook;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds what deserves a warning before a scenario is run. */
public final class ScenarioWarnings {
  private ScenarioWarnings() {}

  /**
   * What the faults of a scenario can do beyond the fault budget of its protocol, and which
   * settings cannot work with its network or its length.
   */
  public static List<String> of(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepare(protocols);
    String protocol = scenario.system().protocol();
    Function<List<NodeId>, Budgets> budgets =
        members -> budgets(scenario.system(), members, protocols);
    List<String> faults =
        showsBrokenPromise(scenario)
            ? FaultOutlook.excuses(run.settings(), protocol, budgets)
            : FaultOutlook.warnings(run.settings(), protocol, budgets);
    List<String> network = NetworkOutlook.warnings(run.settings(), run.deployment());
    Optional<WorkloadSettings> drawn =
        scenario
            .workload()
            .filter(load -> scenario.drawsOperations() && scenario.found().isEmpty());
    Optional<String> arrivals =
        drawn.flatMap(load -> ArrivalsOutlook.warning(load, scenario.duration()));
    Optional<String> resolution = drawn.flatMap(ArrivalsOutlook::resolutionWarning);
    List<String> settings = SettingWarnings.of(scenario, run.settings(), protocols);
    List<String> restarts =
        scenario.isStored()
            ? List.of()
            : RestartOutlook.warnings(run.settings(), budgets.apply(run.settings().nodes()));
    return Stream.of(
            settings.stream(),
            restarts.stream(),
            network.stream(),
            arrivals.stream(),
            resolution.stream(),
            faults.stream())
        .flatMap(all -> all)
        .toList();
  }

  /** A search made it small because it breaks a rule, which has to hold while nothing is served. */
  private static boolean showsBrokenPromise(Scenario scenario) {
    return scenario
        .found()
        .map(Found::check)
        .filter(check -> check.contains("/") || check.equals(LinearizabilityValidation.NAME))
        .isPresent();
  }

  /** With members that orders left; where no such system can be set up, as from the start. */
  private static Budgets budgets(SystemSection system, List<NodeId> members, Protocols protocols) {
    try {
      return Budgets.of(protocols.deploy(system.withServers(members, List.of())));
    } catch (IllegalArgumentException impossible) {
      return Budgets.of(protocols.deploy(system));
    }
  }
}
