package dev.faultline.cli.sweep;

import dev.faultline.cli.record.JsonText;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;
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
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JsonText.pretty(text)) {
      new SweepJson(report, json).write();
    }
    return text.append('\n').toString();
  }

  private void write() {
    SweepCsvTable table = new SweepCsvTable(result);
    json.writeStartObject();
    json.writeStringProperty("scenario", result.sweep().name());
    json.writeStringProperty("version", report.version());
    json.writeStringProperty("command", report.command());
    json.writeBooleanProperty("complete", result.isComplete());
    json.writeNumberProperty("plannedRuns", result.sweep().size());
    json.writeObjectPropertyStart("axes");
    grid.axes().forEach(axis -> array(axis.path(), axis.values(), json::writeString));
    json.writeEndObject();
    json.writeStringProperty("along", grid.along().map(Axis::path).orElse(null));
    array("lines", result.ranking(), this::line);
    array("examples", result.examples(), this::example);
    array("notes", report.notes(), json::writeString);
    array("runs", result.rows().toList(), row -> table.write(row, json));
    json.writeEndObject();
  }

  private void line(Series line) {
    json.writeStartObject();
    json.writeObjectPropertyStart("values");
    for (int i = 0; i < grid.across().size(); i++) {
      json.writeStringProperty(
          grid.across().get(i).path(), result.focus(line).point().values().get(i));
    }
    json.writeEndObject();
    json.writeBooleanProperty(
        "holdsEverywhere", line.points().stream().allMatch(PointResult::holds));
    if (grid.along().isPresent()) {
      json.writeStringProperty("highestHolding", line.highestHolding().orElse(null));
      json.writeBooleanProperty("monotone", line.isMonotone());
      json.writeStringProperty("holdsFrom", line.holdsFrom().orElse(null));
    }
    json.writeStringProperty(
        "answer", grid.along().map(line::holding).orElseGet(result.focus(line)::checks));
    json.writeEndObject();
  }

  private void example(SweepResult.Row row) {
    json.writeStartObject();
    json.writeStringProperty("result", row.run().standing().word());
    json.writeStringProperty("why", row.run().why());
    json.writeStringProperty("replay", report.replay(row));
    json.writeEndObject();
  }

  private <T> void array(String name, List<T> items, Consumer<T> writer) {
    json.writeArrayPropertyStart(name);
    items.forEach(writer);
    json.writeEndArray();
  }
}
