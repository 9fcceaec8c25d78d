package dev.faultline.campaign.swarm;

import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.HangException;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.RunDiagnosticFinder;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDiagnostics;
import dev.faultline.scenario.SloSectionPruner;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the diagnostics of a campaign. They are about the scenario as it is written, because the
 * generator chooses its own settings and causes losses on purpose.
 */
public final class CampaignDiagnostics {
  private CampaignDiagnostics() {}

  /** Returns those that are known in advance. */
  public static List<Diagnostic> beforeSearch(Scenario scenario, Protocols protocols) {
    return Stream.concat(
            ofKeptParts(scenario, protocols).stream(),
            new Swarm(protocols)
                .neverDrawn(scenario).stream().map(CommonDiagnostics.NEVER_DRAWN::of))
        .toList();
  }

  /** Returns the diagnostics of {@code run} that are errors, or about a part that a seed keeps. */
  private static List<Diagnostic> ofKeptParts(Scenario scenario, Protocols protocols) {
    PinnedScenarioSections pinned = PinnedScenarioSections.of(scenario);
    boolean keepsNothing = pinned.listed().isEmpty() && !BaseScenarioSeedSelector.applies(scenario);
    if (keepsNothing && !listsErrors(scenario)) {
      return List.of();
    }
    Scenario checked = scenario.edited(draft -> draft.checks = pinned.checks());
    boolean keepsSystem = pinned.includes(Kept.SYSTEM);
    List<Diagnostic> found =
        ScenarioDiagnostics.of(checked, protocols).stream()
            // The campaign draws the fault that an upgrade needs.
            .filter(each -> !each.subject().equals(SettingDiagnostics.UPGRADE))
            .toList();
    return new Diagnostics(found, DiagnosticPolicy.in(scenario.extensions()))
        .except(each -> keepsNothing)
        // Other seeds draw the modes in which an inactive setting or flaw takes effect.
        .except(each -> !keepsSystem && CommonDiagnostics.SETTING_NO_EFFECT.matches(each))
        .all();
  }

  /** Returns whether the scenario makes any diagnostic an error. */
  public static boolean listsErrors(Scenario scenario) {
    return !DiagnosticPolicy.in(scenario.extensions()).error().isEmpty();
  }

  /**
   * Returns those of a run of the scenario's own seed, so that every campaign and merge of shards
   * reports the same. That run can be longer than all generated ones together, so it is left out if
   * no seed had the stated length and load, and no diagnostic is an error.
   *
   * @param passed the seeds of a campaign without failures
   * @param beyondBudget whether it checks only safety
   */
  public static List<Diagnostic> afterSearch(
      Scenario scenario,
      Seeds passed,
      boolean beyondBudget,
      Protocols protocols,
      CancellableTasks tasks) {
    if (!listsErrors(scenario)
        && !(ranStatedParts(scenario, passed) && dependsOnRun(scenario, protocols))) {
      return List.of();
    }
    Scenario written =
        SloSectionPruner.prune(
            PinnedScenarioSections.of(scenario, protocols)
                .asWritten(scenario.seed(), beyondBudget));
    try {
      return tasks
          .one(watchdog -> new SeedRunner(protocols).withListener(watchdog).run(written))
          .map(run -> ofRun(scenario, run, protocols))
          .orElse(List.of());
    } catch (HangException stuck) {
      return List.of(ownSeedFails(scenario, "hangs"));
    }
  }

  private static List<Diagnostic> ofRun(Scenario scenario, SeedRun run, Protocols protocols) {
    CompletedRun completed =
        new Execution(run.scenario(), protocols, false).completed(run.result());
    return Stream.concat(
            failure(scenario, run.result()).map(how -> ownSeedFails(scenario, how)).stream(),
            RunDiagnosticFinder.ofOwnSeed(completed).stream())
        .toList();
  }

  private static Optional<String> failure(Scenario scenario, RunResult result) {
    if (!result.violations().isEmpty()) {
      return scenario.expect() instanceof Expectation.Broken
          ? Optional.empty()
          : Optional.of("violates " + result.violations().getFirst().check());
    }
    boolean hitBound = result.end() < result.duration() && result.verdict() == Verdict.UNDECIDED;
    return hitBound && listsErrors(scenario)
        ? Optional.of("ends early, so the diagnostics that are errors were not judged")
        : Optional.empty();
  }

  private static Diagnostic ownSeedFails(Scenario scenario, String how) {
    return CommonDiagnostics.OWN_SEED_FAILS
        .of("as it is written, with seed " + scenario.seed() + ", the scenario " + how)
        .withRemedy("use the command run to see why");
  }

  private static boolean ranStatedParts(Scenario scenario, Seeds seeds) {
    return BaseScenarioSeedSelector.applies(scenario)
        ? BaseScenarioSeedSelector.next(seeds.first()) - seeds.first() < seeds.count()
        : PinnedScenarioSections.of(scenario).duration();
  }

  /** Returns whether a run can show an idle fault, a weak gate, or diagnostics of the system. */
  private static boolean dependsOnRun(Scenario scenario, Protocols protocols) {
    Deployment<?> system = protocols.deploy(scenario.system());
    return !scenario.faults().isEmpty()
        || PinnedScenarioSections.of(scenario).keepsGates()
        || system.capability(DiagnosticProvider.class).isPresent()
        || system.capability(MetricCollector.Provider.class).isPresent();
  }
}
