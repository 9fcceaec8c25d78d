package dev.faultline.output.record;

import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.values.NodeId;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** The result of an exhaustive search as one JSON object: what {@code explore --json} prints. */
public final class ExplorationJson {
  private final Exploration exploration;
  private final JsonGenerator json;

  /** The file of a counterexample, and the command that runs it. */
  public record Stored(Path file, String replay) {}

  private ExplorationJson(Exploration exploration, JsonGenerator json) {
    this.exploration = exploration;
    this.json = json;
  }

  /** Returns the JSON object and a newline. */
  public static String of(
      Exploration exploration,
      Diagnostics diagnostics,
      Optional<ModelScope> scope,
      long nanos,
      String version,
      Optional<Stored> stored) {
    return JsonHelpers.document(json ->
        new ExplorationJson(exploration, json).write(diagnostics, scope, nanos, version, stored));
  }

  private void write(
      Diagnostics diagnostics,
      Optional<ModelScope> scope,
      long nanos,
      String version,
      Optional<Stored> stored) {
    SearchResult search = exploration.search();
    json.writeStringProperty("scenario", exploration.scenario().name());
    json.writeStringProperty("seed", Long.toString(exploration.scenario().seed()));
    json.writeStringProperty("version", version);
    json.writeStringProperty("verdict", ResultJson.word(exploration.verdict()));
    json.writeStringProperty("expected", exploration.scenario().expect().describe());
    json.writeBooleanProperty("asExpected", exploration.asExpected() && !diagnostics.hasErrors());
    json.writeStringProperty("end", word(search.end()));
    json.writeNumberProperty("states", search.states());
    json.writeNumberProperty("transitions", search.transitions());
    json.writeNumberProperty("depth", search.depth());
    json.writeNumberProperty("prefixSteps", exploration.prefixSteps());
    json.writeNumberProperty("wallMillis", nanos / 1_000_000);
    json.writeNumberProperty("collisionProbability", exploration.collisionProbability());
    operations();
    bounds(exploration.bounds());
    JsonHelpers.strings(json, "assumptions", exploration.assumptions());
    json.writeBooleanProperty("omitsAdminCommands", exploration.omitsAdminCommands());
    exploration.excess().ifPresent(excess -> json.writeStringProperty("beyondBudget", excess));
    JsonHelpers.strings(json, "undecided", exploration.doubts());
    DiagnosticsJson.write(json, diagnostics, scope);
    exploration
        .counterexample()
        .ifPresentOrElse(found -> counterexample(found, stored), this::checks);
  }

  private static String word(SearchResult.End end) {
    return switch (end) {
      case EXHAUSTED -> "exhausted";
      case VIOLATION -> "violation";
      case DEPTH_LIMIT -> "depthLimit";
      case STATE_LIMIT -> "stateLimit";
      case MEMORY_LIMIT -> "memoryLimit";
      case TIME_LIMIT -> "timeLimit";
      case INTERRUPTED -> "interrupted";
    };
  }

  private void operations() {
    Iterator<String> words = exploration.operations().iterator();
    JsonHelpers.objects(
        json,
        "operations",
        exploration.searchedOperations(),
        each -> {
          json.writeStringProperty("client", each.client().name());
          json.writeStringProperty("operation", words.next());
        });
  }

  private void bounds(SearchBounds bounds) {
    json.writeObjectPropertyStart("bounds");
    json.writeNumberProperty("operations", exploration.operations().size());
    json.writeNumberProperty("timeouts", bounds.timeouts());
    json.writeObjectPropertyStart("timers");
    bounds.timers().forEach((name, firings) -> json.writeNumberProperty(name, firings));
    json.writeEndObject();
    json.writeNumberProperty("crashes", bounds.crashes());
    nodes("mayCrash", bounds.mayCrash());
    json.writeNumberProperty("duplicates", bounds.duplicates());
    json.writeNumberProperty("losses", bounds.losses());
    json.writeNumberProperty("pauses", bounds.pauses());
    nodes("slowDisks", bounds.slowDisks());
    json.writeBooleanProperty("fixedChoices", !bounds.enumeratesChoices());
    json.writeBooleanProperty("deadlock", bounds.checksDeadlock());
    json.writeEndObject();
  }

  private void nodes(String name, List<NodeId> nodes) {
    JsonHelpers.strings(json, name, nodes.stream().map(NodeId::name).toList());
  }

  private void checks() {
    json.writeObjectPropertyStart("checks");
    JsonHelpers.strings(json, "held", exploration.evaluated());
    JsonHelpers.strings(json, "neverEvaluated", exploration.neverEvaluated());
    JsonHelpers.strings(json, "unsupported", exploration.skipped());
    JsonHelpers.strings(json, "unselected", exploration.unselected());
    json.writeEndObject();
    json.writeObjectPropertyStart("goals");
    JsonHelpers.strings(json, "reached", exploration.reachedGoals());
    JsonHelpers.strings(json, "notReached", exploration.missedGoals());
    json.writeEndObject();
  }

  private void counterexample(Counterexample found, Optional<Stored> stored) {
    json.writeObjectPropertyStart("counterexample");
    json.writeStringProperty("check", found.violation().check());
    json.writeStringProperty("message", found.violation().message());
    JsonHelpers.strings(
        json, "steps", found.steps().stream().map(Counterexample.Step::words).toList());
    json.writeStringProperty("yaml", found.yaml());
    stored.ifPresent(file -> {
      json.writeStringProperty("file", file.file().toString());
      json.writeStringProperty("replay", file.replay());
    });
    json.writeEndObject();
  }
}
