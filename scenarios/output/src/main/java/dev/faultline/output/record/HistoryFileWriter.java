package dev.faultline.output.record;

import dev.faultline.history.Counted;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.service.Service;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JsonGenerator;

/** Writes {@code history.jsonl}: one operation per line, in order of invocation. */
final class HistoryFileWriter {
  private HistoryFileWriter() {}

  static void write(Path file, RunResult result, Service service) throws IOException {
    try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.US_ASCII);
        JsonGenerator json = JsonHelpers.lines(writer)) {
      for (Operation operation : result.history()) {
        ParallelTasks.checkInterrupt();
        write(json, result.readings().ledger().entryOf(operation), service);
      }
      JsonHelpers.end(json);
    }
  }

  private static void write(JsonGenerator json, LedgerEntry entry, Service service) {
    Operation operation = entry.operation();
    json.writeStartObject();
    json.writeNumberProperty("id", operation.id());
    json.writeStringProperty("client", operation.client().name());
    json.writeNumberProperty("process", operation.process());
    Service.Kind kind = service.kind(operation.operation());
    json.writeStringProperty("operation", kind.name());
    kind.values(operation.operation())
        .forEach((name, value) -> {
          json.writeName(name);
          JsonValues.value(json, value);
        });
    json.writeNumberProperty("intendedNanos", operation.intended());
    json.writeNumberProperty("invokedNanos", operation.invoked());
    json.writeNumberProperty("completedNanos", operation.completed());
    outcome(json, operation.outcome());
    json.writeStringProperty("class", entry.type().key());
    entry
        .businessOutcome()
        .ifPresent(outcome -> json.writeStringProperty("businessOutcome", outcome.key()));
    entry.cutOffAfter().ifPresent(nanos -> json.writeNumberProperty("cutOffAfterNanos", nanos));
    if (operation.isClientBusy()) {
      json.writeBooleanProperty("clientBusy", true);
    }
    json.writeEndObject();
  }

  private static void outcome(JsonGenerator json, Outcome<?> outcome) {
    switch (outcome) {
      case Outcome.Ok<?> ok -> {
        json.writeStringProperty("outcome", "ok");
        json.writeName("result");
        JsonValues.value(json, ok.result());
        if (ok.result() instanceof Counted counted) {
          json.writeStringProperty("answer", counted.countedAs());
        }
      }
      case Outcome.Failed<?> failed -> {
        json.writeStringProperty("outcome", "failed");
        json.writeStringProperty("why", failed.why());
      }
      case Outcome.Unknown<?> unknown -> json.writeStringProperty("outcome", "unknown");
    }
  }
}
