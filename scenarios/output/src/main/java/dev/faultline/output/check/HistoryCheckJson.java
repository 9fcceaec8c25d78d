package dev.faultline.output.check;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.output.record.DiagnosticsJson;
import dev.faultline.output.record.HistoryReportJson;
import dev.faultline.output.record.JsonHelpers;
import dev.faultline.output.record.MeasurementsJson;
import dev.faultline.output.record.ResultJson;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** The result of {@code check} as one JSON object, for {@code --json} and {@code result.json}. */
public record HistoryCheckJson(CompletedHistoryCheck check, JsonGenerator json) {
  public static String of(CompletedHistoryCheck check, String version) {
    return JsonHelpers.document(json -> new HistoryCheckJson(check, json).write(version));
  }

  /** Returns the worst verdict of several histories, and the result of each. */
  public static String ofAll(List<HistoryCheckOutcome> outcomes, String version) {
    Verdict worst =
        HistoryCheckOutcome.worst(outcomes.stream().map(HistoryCheckOutcome::verdict).toList());
    return JsonHelpers.document(json -> {
      json.writeStringProperty("version", version);
      json.writeStringProperty("verdict", ResultJson.word(worst));
      JsonHelpers.objects(json, "histories", outcomes, outcome -> write(outcome, json, version));
    });
  }

  private static void write(HistoryCheckOutcome outcome, JsonGenerator json, String version) {
    switch (outcome) {
      case CompletedHistoryCheck check -> new HistoryCheckJson(check, json).write(version);
      case HistoryCheckOutcome.Unreadable(HistorySource source, String message) -> {
        json.writeStringProperty("history", source.path().toString());
        json.writeStringProperty("verdict", ResultJson.word(outcome.verdict()));
        json.writeStringProperty("error", message);
      }
    }
  }

  private void write(String version) {
    json.writeStringProperty("history", check.file());
    json.writeStringProperty("format", check.input().format().key());
    json.writeStringProperty("model", check.model());
    check.input().scope().ifPresent(scope -> json.writeStringProperty("checked", scope));
    JsonHelpers.strings(json, "assumptions", check.assumptions());
    json.writeStringProperty("version", version);
    json.writeStringProperty("verdict", ResultJson.word(check.verdict()));
    if (check.allModels()) {
      JsonHelpers.strings(
          json, "strongest", check.strongest().stream().map(ConsistencyModel::key).toList());
    }
    json.writeNumberProperty("wallMillis", check.wallNanos() / 1_000_000);
    json.writeObjectPropertyStart("operations");
    check.input().outcomes().forEach((outcome, count) -> json.writeNumberProperty(outcome, count));
    json.writeEndObject();
    check.figures().ifPresent(section -> MeasurementsJson.section(json, section));
    JsonHelpers.objects(
        json, "checks", check.reports(), new HistoryReportJson(json, this::location)::members);
    JsonHelpers.strings(json, "warnings", check.input().warnings());
    DiagnosticsJson.write(json, check.diagnostics(), Optional.empty());
    json.writeStringProperty("replay", check.command());
  }

  private void location(Operation operation) {
    CompletedHistoryCheck.Lines lines = check.input().linesOf(operation);
    json.writeNumberProperty("line", lines.first());
    if (lines.last() > lines.first()) {
      json.writeNumberProperty("completionLine", lines.last());
    }
  }
}
