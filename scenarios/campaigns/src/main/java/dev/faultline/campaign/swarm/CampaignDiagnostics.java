package dev.faultline.campaign.swarm;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticPolicy;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDiagnostics;
import java.util.List;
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
      return ScenarioDiagnostics.ofSkippedChecks(scenario).stream().toList();
    }
    boolean keepsSystem = pinned.includes(Kept.SYSTEM);
    List<Diagnostic> found =
        ScenarioDiagnostics.of(scenario, protocols).stream()
            // The campaign draws the fault that an upgrade needs.
            .filter(each -> !each.subject().equals(SettingDiagnostics.UPGRADE))
            .toList();
    return new Diagnostics(found, DiagnosticPolicy.in(scenario.extensions()))
        .except(each -> keepsNothing && !CommonDiagnostics.CHECK_SKIPPED.matches(each))
        // Other seeds draw the modes in which an inactive setting or flaw takes effect.
        .except(each -> !keepsSystem && CommonDiagnostics.SETTING_NO_EFFECT.matches(each))
        .all();
  }

  /** Returns whether the scenario makes any diagnostic an error. */
  public static boolean listsErrors(Scenario scenario) {
    return !DiagnosticPolicy.in(scenario.extensions()).error().isEmpty();
  }
}
