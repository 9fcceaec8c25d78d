package dev.faultline.output.record;

import dev.faultline.comparison.GaugeTimePerWrite;
import dev.faultline.comparison.Measures;
import dev.faultline.comparison.Side;
import dev.faultline.execution.FaultTime;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.execution.FirstDifference;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** The JSON output of {@code compare} and of a what-if replay. */
public final class ComparisonJson {
  private final JsonGenerator json;

  private ComparisonJson(JsonGenerator json) {
    this.json = json;
  }

  /**
   * Returns the JSON object, followed by a newline.
   *
   * @param sides the runs, at least one
   * @param difference the first difference between the first two runs, if it was computed
   * @param command the command that repeats the comparison
   */
  public static String of(
      List<Side> sides, Optional<FirstDifference> difference, String version, String command) {
    return JsonHelpers.document(json -> {
      ComparisonJson writer = new ComparisonJson(json);
      json.writeStringProperty("version", version);
      json.writeStringProperty("seed", Long.toString(sides.getFirst().run().result().seed()));
      JsonHelpers.objects(json, "runs", sides, writer::run);
      difference.ifPresent(writer::difference);
      json.writeStringProperty("replay", command);
    });
  }

  private void run(Side side) {
    RunResult result = side.run().result();
    Measures measures = side.measures();
    json.writeStringProperty("name", side.name());
    json.writeStringProperty("scenario", side.run().scenario().name());
    json.writeStringProperty("protocol", side.run().scenario().system().protocol());
    json.writeStringProperty("verdict", ResultJson.word(result.verdict()));
    json.writeStringProperty("expected", ResultJson.words(side.run().scenario().expect()));
    DiagnosticsJson.write(json, side.run());
    if (side.doesDifferentWork()) {
      JsonHelpers.strings(json, "differentWork", side.differentWork());
    }
    json.writeStringProperty("fingerprint", FingerprintFormat.text(result.fingerprint()));
    json.writeNumberProperty("operations", measures.availability().due());
    json.writeNumberProperty("succeeded", measures.availability().succeeded());
    json.writeNumberProperty("clientBusy", measures.clientLoad().neverStarted());
    json.writeObjectPropertyStart("latencyMillis");
    JsonHelpers.millis(json, "p50", measures.latency().map(Latency::p50));
    JsonHelpers.millis(json, "p99", measures.latency().map(Latency::p99));
    JsonHelpers.millis(json, "max", measures.latency().map(Latency::max));
    JsonHelpers.millis(json, "mean", measures.meanLatency());
    json.writeEndObject();
    number("availability", Optional.of(measures.availability().share()));
    JsonHelpers.millis(
        json,
        "longestOutageMillis",
        Optional.of(measures.longestOutage())
            .filter(nanos -> result.traffic().serviceLevels().measuresOutages()));
    number(
        "longestOutageShareOfLoad",
        Optional.of(side.longestOutage())
            .filter(outage -> outage.nanos() > 0)
            .map(OutageExtent::share));
    new ErrorBudgetJson(json, result).run();
    for (FaultTime each : FaultTime.of(result)) {
      json.writeStringProperty(each.verb(), each.time().kind().word());
      JsonHelpers.millis(json, each.verb() + "Millis", each.time().measured());
    }
    number("messagesPerOperation", measures.messagesPerOperation());
    number("syncsPerOperation", measures.syncsPerOperation());
    result
        .readings()
        .symptoms()
        .writesLost()
        .ifPresent(lost -> json.writeNumberProperty("writesLost", lost.total()));
    if (!measures.levels().isEmpty()) {
      JsonHelpers.objects(json, "levels", measures.levels(), this::gauge);
    }
    WarmUpAndServerLoadJson.write(json, result.readings());
    MeasurementsJson.write(json, result.measurements());
    MeasurementsJson.sections(json, result.measurements(), MetricReportSection.Position.OPERATIONS);
  }

  private void gauge(GaugeTimePerWrite level) {
    json.writeStringProperty("name", level.level());
    json.writeStringProperty("comparedAs", level.heading());
    JsonHelpers.millis(json, "millisPerOperation", level.nanosPerOperation());
  }

  private void number(String name, Optional<Double> value) {
    value.ifPresentOrElse(
        number -> json.writeNumberProperty(name, JsonHelpers.truncated(number, 6)),
        () -> json.writeNullProperty(name));
  }

  private void difference(FirstDifference found) {
    json.writeObjectPropertyStart("firstDifference");
    json.writeNumberProperty("event", found.event());
    json.writeNumberProperty("timeMillis", JsonValues.millis(found.time()));
    json.writeStringProperty("first", found.first());
    json.writeStringProperty("second", found.second());
    json.writeEndObject();
  }
}
