package dev.faultline.output.record;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.StoredDiagnostic;
import dev.faultline.execution.CompletedRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** Writes what a verdict does not say into a JSON object, and reads it from that of a run. */
public final class DiagnosticsJson {
  private static final String KEY = "diagnostics";

  private DiagnosticsJson() {}

  /** Writes all diagnostics, also those that the scenario ignores, and any scope. */
  public static void write(
      JsonGenerator json, Diagnostics diagnostics, Optional<ModelScope> scope) {
    JsonHelpers.objects(
        json,
        KEY,
        diagnostics.all(),
        each -> {
          json.writeStringProperty("id", each.id());
          json.writeStringProperty("kind", StoredDiagnostic.word(each.kind()));
          json.writeStringProperty("severity", diagnostics.policy().severity(each).word());
          json.writeStringProperty("subject", each.subject());
          json.writeStringProperty("text", each.text());
          json.writeStringProperty("remedy", each.remedy().orElse(null));
        });
    scope.ifPresent(model -> write(json, model));
  }

  public static void write(JsonGenerator json, ModelScope scope) {
    json.writeObjectPropertyStart("scope");
    json.writeStringProperty("system", scope.system());
    JsonHelpers.strings(json, "modelled", scope.modelled());
    JsonHelpers.strings(json, "notModelled", scope.notModelled());
    json.writeEndObject();
  }

  /** Returns the diagnostics of a run's {@code result.json}; none if it is missing or malformed. */
  static List<Diagnostic> read(Path result) {
    try {
      return JsonMapper.shared()
          .readTree(result)
          .path(KEY)
          .valueStream()
          .map(each ->
              new StoredDiagnostic(
                      each.required("id").asString(),
                      each.required("kind").asString(),
                      each.required("subject").asString(),
                      each.required("text").asString(),
                      each.path("remedy").stringValueOpt())
                  .restore())
          .toList();
    } catch (JacksonException | IllegalArgumentException unusable) {
      return List.of();
    }
  }

  /** Writes those of a run, and the older fields that have some of them. */
  static void write(JsonGenerator json, CompletedRun run) {
    write(json, run.diagnostics(), run.scope());
    JsonHelpers.objects(
        json,
        "uncheckedProblems",
        run.problems(),
        problem -> {
          json.writeStringProperty("kind", problem.kind());
          json.writeStringProperty("summary", problem.summary());
          json.writeStringProperty("cause", problem.details().orElse(null));
          json.writeStringProperty("gate", problem.gate().orElse(null));
        });
    run.timeoutWarning()
        .ifPresent(each -> json.writeStringProperty("timeoutWarning", each.sentence()));
  }
}
