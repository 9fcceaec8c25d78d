package dev.faultline.execution;

import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Severity;
import dev.faultline.fault.Effect;
import dev.faultline.fault.IdleFault;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.UntestedFaults;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ShadowedLinks;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the runs whose checks held only because the test that their scenario states did not happen.
 * Such a run is undecided.
 *
 * <p>The simulation cannot decide this. It also runs generated scenarios, and one of many seeds
 * that lacks a fault is no reason to fail a test.
 */
public final class UntestedRuns {
  private static final int SHOWN = 3;

  private UntestedRuns() {}

  /**
   * Returns why a run that passed has tested nothing. A stored scenario is exempt, because the fix
   * of its bug may remove what its faults wait for.
   */
  public static Optional<String> reason(Scenario scenario, RunResult result, NodeNames names) {
    if (result.verdict() != Verdict.PASS || scenario.isStored()) {
      return Optional.empty();
    }
    return result
        .notes()
        .untestedFaults()
        .map(untested -> describe(untested, names))
        .or(() -> missingUpgrade(scenario))
        .or(() -> ignoredConditions(scenario))
        .or(() -> missingWrites(scenario, result));
  }

  /** Returns the result, as undecided if there is a {@link #reason}. */
  public static RunResult judge(Scenario scenario, RunResult result, NodeNames names) {
    return reason(scenario, result, names)
        .map(why -> result.asUndecided(List.of(why)))
        .orElse(result);
  }

  /** Returns one text with the reason of each fault, and what to change. */
  public static String describe(UntestedFaults untested, NodeNames names) {
    List<IdleFault> faults = untested.faults();
    return names.in(
        faults.size() == 1
            ? "the fault '"
                + faults.getFirst().label()
                + "' did not happen: "
                + faults.getFirst().why()
            : "none of the "
                + faults.size()
                + " faults happened. "
                + String.join(
                    ". ",
                    AbbreviatedLists.lines(
                        faults, SHOWN, fault -> "'" + fault.label() + "': " + fault.why())));
  }

  /** A gate is stated for the scenario's load and network, so it proves nothing under others. */
  private static Optional<String> ignoredConditions(Scenario scenario) {
    if (scenario.thresholds().isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(
            WorkloadDiagnostics.unusedSettings(scenario)
                .map(unused -> unused.withRemedy("remove that setting")),
            new ShadowedLinks(scenario.network().links()).diagnostics())
        .filter(each -> !isIgnored(each, scenario))
        .findFirst()
        .map(each -> "the gates were not judged under the stated conditions: " + each.sentence());
  }

  /** A mix of several kinds is exempt, because only chance can leave it without a write. */
  private static Optional<String> missingWrites(Scenario scenario, RunResult result) {
    if (!scenario.hasGate(ImpactThreshold.WritesLost.NAME)) {
      return Optional.empty();
    }
    if (scenario.workload().isEmpty()) {
      return Optional.of("writesLost has nothing to judge: there are no clients; add a workload");
    }
    long kinds =
        scenario.workload().orElseThrow().mix().values().stream()
            .filter(share -> share.value() > 0)
            .count();
    boolean dependsOnChance = scenario.drawsOperations() && kinds > 1;
    return !dependsOnChance && result.traffic().serviceLevels().hasOnlyReads()
        ? Optional.of("writesLost has nothing to judge: the clients only read; add writes")
        : Optional.empty();
  }

  private static boolean isIgnored(Diagnostic diagnostic, Scenario scenario) {
    return DiagnosticPolicy.in(scenario.extensions()).severity(diagnostic) == Severity.IGNORED;
  }

  /** A scenario without faults, or with a section {@code fuzz}, leaves upgrades to campaigns. */
  private static Optional<String> missingUpgrade(Scenario scenario) {
    return scenario.system().upgrade().isPresent()
            && scenario.fuzz().isEmpty()
            && !scenario.faults().isEmpty()
            && scenario.faults().stream()
                .map(fault -> RollingRestarts.stepOf(fault.effect()))
                .noneMatch(Effect.Upgrade.class::isInstance)
        ? Optional.of(
            "system.upgrade was not tested: no fault upgrades a server;"
                + " add a fault 'upgrade', or 'fuzz: {}' to leave it to campaigns")
        : Optional.empty();
  }
}
