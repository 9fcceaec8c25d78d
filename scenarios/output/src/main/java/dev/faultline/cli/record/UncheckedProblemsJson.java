package dev.faultline.cli.record;

import dev.faultline.execution.CompletedRun;
import tools.jackson.core.JsonGenerator;

/** Writes what a run's verdict does not say into its JSON object. */
final class UncheckedProblemsJson {
  private UncheckedProblemsJson() {}

  static void write(JsonGenerator json, CompletedRun run) {
    JsonHelpers.objects(
        json,
        "uncheckedProblems",
        run.uncheckedProblems().all(),
        problem -> {
          json.writeStringProperty("kind", problem.kind());
          json.writeStringProperty("summary", problem.summary());
          json.writeStringProperty("cause", problem.details().orElse(null));
          json.writeStringProperty("gate", problem.gate().orElse(null));
        });
    run.timeoutWarning().ifPresent(text -> json.writeStringProperty("timeoutWarning", text));
  }
}
