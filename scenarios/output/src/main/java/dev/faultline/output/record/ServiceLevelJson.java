package dev.faultline.output.record;

import dev.faultline.figures.MetricSubject;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.Phase;
import dev.faultline.reports.ServiceLevelFormatter;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OutageResolution;
import dev.faultline.servicelevel.PhaseFigures;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.StartUp;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;

/** Writes slow operations, outages by subject, the reasons for losses, and the phases of faults. */
final class ServiceLevelJson {
  private static final int DECIMALS = 6;

  private final JsonGenerator json;
  private final RunResult result;
  private final ServiceLevels levels;

  ServiceLevelJson(JsonGenerator json, RunResult result) {
    this.json = json;
    this.result = result;
    this.levels = result.traffic().serviceLevels();
  }

  /** Writes members of the object {@code availability}. */
  void availability() {
    long measuredFrom = levels.measuredFrom();
    ServiceLevelFormatter shown = new ServiceLevelFormatter(result);
    JsonHelpers.millis(json, "latencyObjectiveMillis", shown.objective());
    json.writeNumberProperty("slow", shown.slow());
    JsonHelpers.objects(
        json,
        "outagesBySubject",
        levels.outages().stream().filter(outage -> outage.to() > measuredFrom).toList(),
        this::outage);
    JsonHelpers.millis(
        json, "outageResolutionMillis", levels.resolution().map(OutageResolution::total));
    JsonHelpers.millis(
        json, "partialOutageResolutionMillis", levels.resolution().map(OutageResolution::partial));
    JsonHelpers.objects(
        json, "losses", levels.failures(measuredFrom, Long.MAX_VALUE), this::losses);
    json.writeBooleanProperty("sampled", levels.isSample());
    levels.startUp().ifPresent(this::startUp);
  }

  private void startUp(StartUp startUp) {
    json.writeObjectPropertyStart("startUp");
    json.writeNumberProperty("untilMillis", JsonValues.millis(startUp.until()));
    json.writeNumberProperty("operations", startUp.operations());
    json.writeNumberProperty("lost", startUp.lost());
    json.writeEndObject();
  }

  private void outage(SubjectOutage outage) {
    json.writeStringProperty("subject", outage.subject().name());
    outage.subject().operation().ifPresent(name -> json.writeStringProperty("operation", name));
    outage.subject().part().ifPresent(this::part);
    outage.subject().place().ifPresent(name -> json.writeStringProperty("clientsIn", name));
    json.writeNumberProperty("fromMillis", JsonValues.millis(outage.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(outage.to()));
    json.writeBooleanProperty("over", outage.isOver());
    json.writeNumberProperty("shareOfLoad", JsonHelpers.truncated(outage.share(), DECIMALS));
    json.writeNumberProperty("lost", outage.lost());
  }

  private void part(MetricSubject part) {
    json.writeStringProperty("partKind", part.kind());
    json.writeStringProperty("part", part.toString());
  }

  private void losses(FailureReason.Count count) {
    json.writeStringProperty("class", count.reason().type().key());
    json.writeStringProperty("error", count.reason().error().orElse(null));
    json.writeNumberProperty("operations", count.operations());
  }

  /** Writes members of a fault's object. */
  void phases(FaultImpact impact) {
    FaultPhases phases = new FaultPhases(impact, result.ending());
    phases("phases", phases::of);
    if (!levels.clientRegions().isEmpty()) {
      json.writeObjectPropertyStart("phasesByRegion");
      levels.clientRegions().forEach(region -> phases(region, phase -> phases.of(phase, region)));
      json.writeEndObject();
    }
    json.writeBooleanProperty("latencyStaysHigher", phases.lastingRise().isPresent());
  }

  private void phases(String name, Function<Phase, Optional<PhaseFigures>> figures) {
    json.writeObjectPropertyStart(name);
    for (Phase phase : Phase.values()) {
      json.writeName(phase.key());
      figures.apply(phase).ifPresentOrElse(this::phase, json::writeNull);
    }
    json.writeEndObject();
  }

  private void phase(PhaseFigures figures) {
    json.writeStartObject();
    json.writeNumberProperty("fromMillis", JsonValues.millis(figures.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(figures.to()));
    json.writeNumberProperty("succeeded", figures.succeeded());
    json.writeNumberProperty("slow", figures.slow());
    json.writeNumberProperty("lost", figures.lost());
    json.writeNumberProperty(
        "availability", JsonHelpers.truncated(figures.availability().orElseThrow(), DECIMALS));
    json.writeNumberProperty("throughputPerSecond", JsonHelpers.truncated(figures.throughput(), 3));
    JsonHelpers.millis(json, "p50Millis", figures.percentile(50));
    JsonHelpers.millis(json, "p99Millis", figures.percentile(99));
    json.writeEndObject();
  }
}
