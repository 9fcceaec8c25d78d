package dev.faultline.output.record;

import dev.faultline.campaign.likelihood.LikelihoodAnalysis;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.reports.page.Likelihood;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** The JSON object that {@code likelihood --json} prints. */
public final class LikelihoodJson {
  private LikelihoodJson() {}

  /** Returns the object; {@code passingFile} is the passing run's scenario, if it was written. */
  public static String of(
      String scenario,
      LikelihoodAnalysis.Result result,
      Optional<Path> passingFile,
      String version) {
    Likelihood likelihood = result.likelihood();
    return JsonHelpers.document(json -> {
      json.writeStringProperty("scenario", scenario);
      json.writeStringProperty("seed", Long.toString(result.failure().seed()));
      json.writeStringProperty("version", version);
      json.writeStringProperty("check", result.failure().violations().getFirst().check());
      JsonHelpers.millis(json, "horizonMillis", result.horizon().map(Duration::toNanos));
      json.writeStringProperty("fixed", likelihood.fixed());
      json.writeNumberProperty("runs", result.runs());
      json.writeBooleanProperty("complete", result.complete());
      JsonHelpers.objects(json, "curve", likelihood.curve(), point -> point(json, point));
      JsonHelpers.objects(json, "jumps", likelihood.jumps(), jump -> jump(json, jump));
      json.writeName("passing");
      likelihood
          .passing()
          .ifPresentOrElse(passing -> passing(json, passing, passingFile), json::writeNull);
    });
  }

  private static void point(JsonGenerator json, Likelihood.Point point) {
    event(json, point.event(), point.timeNanos());
    json.writeNumberProperty("failed", point.failed());
    json.writeNumberProperty("forks", point.forks());
    json.writeNumberProperty("low", JsonHelpers.truncated(point.low(), 4));
    json.writeNumberProperty("high", JsonHelpers.truncated(point.high(), 4));
  }

  private static void jump(JsonGenerator json, Likelihood.Jump jump) {
    event(json, jump.after().event(), jump.after().timeNanos());
    json.writeNumberProperty("before", JsonHelpers.truncated(jump.before().share(), 4));
    json.writeNumberProperty("after", JsonHelpers.truncated(jump.after().share(), 4));
    json.writeStringProperty("text", jump.text());
    JsonHelpers.strings(json, "decisions", jump.decisions());
  }

  private static void passing(
      JsonGenerator json, Likelihood.PassingRun passing, Optional<Path> file) {
    json.writeStartObject();
    json.writeStringProperty("change", passing.change());
    json.writeName("removedFault");
    JsonValues.value(json, passing.removedFault());
    json.writeName("file");
    JsonValues.value(json, file.map(Path::toString));
    JsonHelpers.objects(json, "onlyFailing", passing.onlyFailing(), row -> row(json, row));
    JsonHelpers.objects(json, "onlyPassing", passing.onlyPassing(), row -> row(json, row));
    json.writeEndObject();
  }

  private static void row(JsonGenerator json, Likelihood.Row row) {
    event(json, row.event(), row.timeNanos());
    json.writeStringProperty("text", row.text());
  }

  private static void event(JsonGenerator json, long event, long nanos) {
    json.writeNumberProperty("event", event);
    json.writeNumberProperty("timeMillis", JsonValues.millis(nanos));
  }
}
