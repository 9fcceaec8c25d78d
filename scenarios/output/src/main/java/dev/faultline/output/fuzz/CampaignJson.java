package dev.faultline.output.fuzz;

import dev.faultline.campaign.Coverage;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.output.record.DiagnosticsJson;
import dev.faultline.output.record.JsonHelpers;
import dev.faultline.output.record.ResultJson;
import dev.faultline.reports.page.JsonValues;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** The output of {@code fuzz --json}. Seeds are strings, as JavaScript numbers lack 64 bits. */
public final class CampaignJson {
  private final JsonGenerator json;

  private CampaignJson(JsonGenerator json) {
    this.json = json;
  }

  /** Returns the JSON object, followed by a newline. */
  public static String of(List<CampaignReport> reports) {
    return JsonHelpers.document(
        json -> JsonHelpers.objects(json, "campaigns", reports, new CampaignJson(json)::write));
  }

  private void write(CampaignReport report) {
    json.writeStringProperty("scenario", report.scenario());
    json.writeStringProperty("version", report.version());
    json.writeStringProperty("strategy", report.strategy());
    json.writeStringProperty("verdict", ResultJson.word(report.verdict().verdict()));
    json.writeBooleanProperty("asExpected", report.asExpected());
    json.writeStringProperty("end", end(report));
    json.writeObjectPropertyStart("plan");
    report.plan().forEach((label, text) -> json.writeStringProperty(label, text));
    json.writeEndObject();
    seeds(report.seeds().first(), report.result().counts());
    json.writeNumberProperty("events", report.result().events());
    json.writeNumberProperty(
        "simulatedMillis", JsonValues.millis(report.result().simulatedNanos()));
    json.writeNumberProperty("recoveryMillis", JsonValues.millis(report.result().recoveryNanos()));
    json.writeNumberProperty("wallMillis", report.result().wallNanos() / 1_000_000);
    json.writeNumberProperty("clientBusy", report.result().clientBusy());
    JsonHelpers.objects(json, "findings", report.findings(), this::finding);
    JsonHelpers.strings(json, "doubts", report.verdict().doubts());
    DiagnosticsJson.write(json, report.diagnostics(), report.scope());
    List<String> neverDrawn = report.diagnostics().sentences(CommonDiagnostics.NEVER_DRAWN);
    JsonHelpers.strings(
        json, "notes", Stream.concat(neverDrawn.stream(), report.notes().stream()).toList());
    coverage(report.result().coverage());
    report.code().ifPresent(this::code);
    json.writeStringProperty("again", report.rerun());
  }

  /** Returns why the campaign ended, such as {@code all-seeds} or {@code time-up}. */
  private static String end(CampaignReport report) {
    String name = report.result().end().getClass().getSimpleName();
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private void seeds(long first, SeedCounts counts) {
    json.writeObjectPropertyStart("seeds");
    json.writeStringProperty("first", Long.toString(first));
    json.writeNumberProperty("run", counts.total());
    json.writeNumberProperty("passed", counts.passed());
    json.writeNumberProperty("failed", counts.failed());
    json.writeNumberProperty("undecided", counts.undecided());
    json.writeNumberProperty("idle", counts.idle());
    json.writeEndObject();
  }

  private void finding(Finding finding) {
    json.writeStringProperty("kind", finding.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringProperty("name", finding.name());
    json.writeStringProperty("check", finding.check());
    json.writeStringProperty("message", finding.message());
    json.writeNumberProperty("count", finding.count());
    JsonHelpers.strings(
        json, "seeds", finding.seeds().stream().map(seed -> Long.toString(seed)).toList());
    finding.steps().ifPresent(steps -> json.writeNumberProperty("steps", steps));
    if (finding.hasFolder()) {
      json.writeStringProperty("folder", finding.folder().toString());
    }
    json.writeStringProperty("replay", finding.replay());
    finding.goOn().ifPresent(command -> json.writeStringProperty("goOn", command));
  }

  private void coverage(Coverage coverage) {
    json.writeObjectPropertyStart("coverage");
    counts("facts", coverage.facts());
    json.writeObjectPropertyStart("sometimes");
    coverage
        .signs()
        .forEach((name, sign) -> {
          json.writeObjectPropertyStart(name);
          json.writeBooleanProperty("required", sign.required());
          json.writeNumberProperty("seeds", sign.seeds());
          json.writeEndObject();
        });
    json.writeEndObject();
    counts("checks", coverage.checks());
    json.writeEndObject();
  }

  private void code(CodeCoverage code) {
    json.writeObjectPropertyStart("code");
    JsonHelpers.strings(json, "packages", code.packages());
    json.writeNumberProperty("blocks", code.blocks());
    json.writeNumberProperty("covered", code.covered());
    json.writeNumberProperty("catchBlocks", code.catchBlocks());
    JsonHelpers.strings(json, "neverCaught", code.neverCaught());
    JsonHelpers.strings(json, "neverCalled", code.neverCalled());
    json.writeEndObject();
  }

  private void counts(String name, SortedMap<String, Long> seeds) {
    json.writeObjectPropertyStart(name);
    seeds.forEach(json::writeNumberProperty);
    json.writeEndObject();
  }
}
