package dev.faultline.family.services.language;

import dev.faultline.check.Validation;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.metrics.FalseAlertThreshold;
import dev.faultline.protocols.services.metrics.TimeToPageThreshold;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.ThresholdCodecs;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.simulation.Deployment;
import java.util.List;
import java.util.Optional;

/** The gates {@code timeToPage} and {@code falsePages}, which need a system with monitoring. */
public final class AlertGateSyntax implements ScenarioLanguagePlugin {
  private static final String TIME_TO_PAGE = "timeToPage";

  @Override
  public LanguageExtensions extend(LanguageExtensions language) {
    return language
        .withGate(TIME_TO_PAGE, TimeToPageThreshold.class, TimeToPageCodec::of)
        .withGate(
            "falsePages",
            FalseAlertThreshold.class,
            codecs ->
                ThresholdCodecs.NUMBER.as(
                    FalseAlertThreshold::new, FalseAlertThreshold::threshold));
  }

  @Override
  public void validate(Scenario scenario, Value root, Deployment<?> deployment) {
    for (int i = 0; i < scenario.checks().size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(Validation gate)
          && (gate instanceof TimeToPageThreshold || gate instanceof FalseAlertThreshold)) {
        Value check = root.get("checks").orElseThrow().items(Codecs.TEXT).get(i);
        requireMonitoring(scenario, deployment.capability(CallGraph.Provider.class), check);
        if (gate instanceof TimeToPageThreshold time) {
          time.fault().ifPresent(id -> requireFault(scenario, id, check));
        }
      }
    }
  }

  private static void requireMonitoring(
      Scenario scenario, Optional<CallGraph.Provider> system, Value check) {
    if (system.filter(CallGraph.Provider::isMonitored).isEmpty()) {
      throw check.error(
          system.isEmpty()
              ? scenario.system().protocol() + " has no monitoring"
              : "no alert is configured; add system.config.monitoring, such as { slo: 99.9% }");
    }
  }

  /** A stored run lists only the faults that had an effect, so any id is accepted there. */
  private static void requireFault(Scenario scenario, String id, Value check) {
    List<String> ids = scenario.faults().stream().map(Fault::id).toList();
    if (!scenario.isStored() && !ids.contains(id)) {
      Value keys = check.get(TIME_TO_PAGE).orElseThrow();
      throw ids.isEmpty()
          ? keys.error("this gate names a fault, but the scenario has no faults")
          : keys.get(TimeToPageCodec.FAULT)
              .orElseThrow()
              .unknownWord(WordListFormatter.either(ids), ids);
    }
  }
}
