package dev.faultline.campaign.swarm;

import dev.faultline.campaign.Seeds;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.figures.MetricCollector;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.DiagnosticProvider;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the diagnostics of a campaign. They are about the scenario as it is written, because the
 * generator chooses its own settings and causes losses on purpose.
 */
public final class CampaignDiagnostics {
  private CampaignDiagnostics() {}

  /** Returns the diagnostics of {@code run} that are known in advance, if any seed keeps a part. */
  public static List<Diagnostic> beforeSearch(Scenario scenario, Protocols protocols) {
    boolean keepsSections = scenario.fuzz().filter(fuzz -> !fuzz.keep().isEmpty()).isPresent();
    if (!keepsSections && !BaseScenarioSeedSelector.applies(scenario)) {
      return List.of();
    }
    PinnedScenarioSections pinned = PinnedScenarioSections.of(scenario);
    boolean keepsSystem = pinned.includes(Kept.SYSTEM);
    Scenario checked = scenario.edited(draft -> draft.checks = pinned.checks());
    return ScenarioDiagnostics.of(checked, protocols).stream()
        // Other seeds draw the modes in which an inactive setting or flaw takes effect.
        .filter(each -> keepsSystem || !CommonDiagnostics.SETTING_NO_EFFECT.matches(each))
        .toList();
  }

  /** Returns the first of these seeds that runs the scenario as it is written, if there is one. */
  public static OptionalLong writtenSeed(Scenario scenario, Seeds seeds) {
    long first = BaseScenarioSeedSelector.next(seeds.first());
    return BaseScenarioSeedSelector.applies(scenario) && first - seeds.first() < seeds.count()
        ? OptionalLong.of(first)
        : OptionalLong.empty();
  }

  /** Returns whether a run can show an idle fault, or diagnostics of the system. */
  public static boolean dependsOnRun(Scenario scenario, Protocols protocols) {
    Deployment<?> system = protocols.deploy(scenario.system());
    return !scenario.faults().isEmpty()
        || system.capability(DiagnosticProvider.class).isPresent()
        || system.capability(MetricCollector.Provider.class).isPresent();
  }
}
