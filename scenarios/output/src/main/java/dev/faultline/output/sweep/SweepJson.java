package dev.faultline.output.sweep;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.output.record.DiagnosticsJson;
import dev.faultline.output.record.JsonHelpers;
import dev.faultline.output.record.MeasurementsJson;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** A sweep as one JSON object: what {@code --json} prints and {@code sweep.json} holds. */
public final class SweepJson {
  private final SweepReport report;
  private final SweepResult result;
  private final Grid grid;
  private final JsonGenerator json;

  private SweepJson(SweepReport report, JsonGenerator json) {
    this.report = report;
    this.result = report.result();
    this.grid = result.sweep().grid();
    this.json = json;
  }

  /** Returns the JSON object, followed by a newline. */
  public static String of(SweepReport report) {
    return JsonHelpers.document(json -> new SweepJson(report, json).write());
  }

  private void write() {
    SweepCsvTable table = new SweepCsvTable(result);
    json.writeStringProperty("scenario", result.sweep().name());
    json.writeStringProperty("version", report.version());
    json.writeStringProperty("command", report.command());
    json.writeBooleanProperty("complete", result.isComplete());
    json.writeNumberProperty("plannedRuns", result.sweep().size());
    json.writeObjectPropertyStart("axes");
    grid.axes().forEach(axis -> JsonHelpers.strings(json, axis.path(), axis.values()));
    json.writeEndObject();
    json.writeStringProperty("along", grid.along().map(Axis::path).orElse(null));
    JsonHelpers.objects(json, "lines", result.ranking(), this::line);
    result
        .worstCases()
        .ifPresent(worst -> {
          json.writeObjectPropertyStart("allCases");
          holding(worst, result.holdingInAllCases().orElseThrow());
          json.writeEndObject();
        });
    JsonHelpers.objects(json, "examples", result.examples(), this::example);
    DiagnosticsJson.write(json, report.diagnostics(), report.scope());
    List<String> ofVerdicts =
        report
            .diagnostics()
            .sentences(CommonDiagnostics.SWEEP_NO_GATE, CommonDiagnostics.SWEEP_FEW_SEEDS);
    JsonHelpers.strings(
        json, "notes", Stream.concat(ofVerdicts.stream(), report.notes().stream()).toList());
    JsonHelpers.strings(json, "neverActed", report.idleFaults());
    JsonHelpers.strings(json, "uncheckedProblems", report.problemSentences());
    JsonHelpers.objects(
        json,
        "runs",
        result.rows().toList(),
        row -> {
          table.write(row, json);
          MeasurementsJson.write(json, row.run().measurements());
        });
  }

  private void line(Series line) {
    json.writeObjectPropertyStart("values");
    for (int i = 0; i < grid.across().size(); i++) {
      json.writeStringProperty(
          grid.across().get(i).path(), result.focus(line).point().values().get(i));
    }
    json.writeEndObject();
    holding(line, grid.along().map(line::holding).orElseGet(result.focus(line)::checks));
  }

  private void holding(Series line, String answer) {
    json.writeBooleanProperty(
        "holdsEverywhere", line.points().stream().allMatch(PointResult::holds));
    if (grid.along().isPresent()) {
      json.writeStringProperty("highestHolding", line.highestHolding().orElse(null));
      json.writeBooleanProperty("monotone", line.isMonotone());
      json.writeStringProperty("holdsFrom", line.holdsFrom().orElse(null));
    }
    json.writeStringProperty("answer", answer);
  }

  private void example(SweepResult.Row row) {
    json.writeStringProperty("result", row.run().standing().word());
    json.writeStringProperty("why", row.run().why());
    json.writeStringProperty("replay", report.replay(row));
  }
}
