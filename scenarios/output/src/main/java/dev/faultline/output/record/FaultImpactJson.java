package dev.faultline.output.record;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.metrics.TimedDip;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Writes the impact of each fault into a run's JSON object. */
final class FaultImpactJson {
  private FaultImpactJson() {}

  /** Also writes the totals of duplicate executions and lost writes, if the system reports them. */
  static void write(JsonGenerator json, RunResult result) {
    FaultObservations symptoms = result.readings().symptoms();
    counts(
        json,
        symptoms.executedTwice().map(FaultObservations.Counts::total),
        symptoms.writesLost().map(FaultObservations.Counts::total));

    ErrorBudgetJson budget = new ErrorBudgetJson(json, result);
    budget.run();
    if (result.traffic().serviceLevels().omitsReruns()) {
      List<FaultSpan> faults = FaultTimeline.effective(result.faults(), result.measured());
      JsonHelpers.objects(json, "faults", faults, fault -> span(json, fault));
      return;
    }
    Consumer<FaultImpact> members = impact -> fault(json, impact, result);
    members = members.andThen(new ServiceLevelJson(json, result)::phases).andThen(budget::fault);
    for (RunOutputPlugin plugin : PluginLoader.providers(RunOutputPlugin.class)) {
      members = members.andThen(plugin.faultMembers(json, result));
    }
    JsonHelpers.objects(json, "faults", result.impacts(), members);
  }

  private static void fault(JsonGenerator json, FaultImpact impact, RunResult result) {
    ServiceLevels levels = result.traffic().serviceLevels();
    span(json, impact.fault());
    json.writeNumberProperty("untilMillis", JsonValues.millis(impact.until()));
    json.writeBooleanProperty("overlaps", impact.overlaps());
    if (FaultImpactAnalysis.isShared(impact, result.ending())) {
      json.writeBooleanProperty("shared", true);
    }
    json.writeNumberProperty("served", impact.served());
    json.writeNumberProperty("lost", impact.lost());
    json.writeName("share");
    impact
        .share()
        .ifPresentOrElse(
            share -> json.writeNumber(JsonHelpers.truncated(share, 6)), json::writeNull);
    ResultJson.outages(json, impact.outages());
    time(json, "detect", impact.detect().kind().word(), impact.detect());
    String recovery =
        ServiceLevelFormatter.unknownRecovery(impact, levels)
            .orElse(impact.recover().kind().word());
    time(json, "recover", recovery, impact.recover());
    impact
        .recoveryRange(levels)
        .ifPresent(range -> {
          json.writeNumberProperty("recoverAtLeastMillis", JsonValues.millis(range.least()));
          range
              .most()
              .ifPresent(
                  most -> json.writeNumberProperty("recoverAtMostMillis", JsonValues.millis(most)));
        });
    JsonHelpers.objects(
        json, "dips", FaultImpactAnalysis.dips(impact, result.ending()), dip -> dip(json, dip));
    counts(json, impact.executedTwice(), impact.writesLost());
  }

  private static void dip(JsonGenerator json, TimedDip dip) {
    json.writeNumberProperty("fromMillis", JsonValues.millis(dip.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(dip.to()));
    json.writeNumberProperty("timedFromMillis", JsonValues.millis(dip.timedFrom()));
  }

  /** Writes what a fault was, and when. */
  static void span(JsonGenerator json, FaultSpan fault) {
    json.writeStringProperty("id", fault.id());
    json.writeStringProperty("kind", fault.kind().word());
    json.writeStringProperty("fault", fault.label());
    json.writeNumberProperty("fromMillis", JsonValues.millis(fault.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(fault.to()));
  }

  private static void time(JsonGenerator json, String name, String word, TimeSinceFault time) {
    json.writeStringProperty(name, word);
    JsonHelpers.millis(json, name + "Millis", time.measured());
  }

  private static void counts(
      JsonGenerator json, Optional<Long> executedTwice, Optional<Long> writesLost) {
    executedTwice.ifPresent(count -> json.writeNumberProperty("executedTwice", count));
    writesLost.ifPresent(count -> json.writeNumberProperty("writesLost", count));
  }
}
