package dev.faultline.output.record;

import dev.faultline.check.Anomaly;
import dev.faultline.check.CheckResult;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.WorstSpan;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FingerprintFormat;
import dev.faultline.fault.IdleFault;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.metrics.GaugeSummary;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.scenario.Expectation;
import dev.faultline.schedule.ScheduleProgress;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The result of a run as one JSON object: what {@code run --json} prints and {@code result.json}
 * holds. Seeds and fingerprints are strings, because JavaScript numbers cannot hold 64 bits.
 */
public final class ResultJson {
  private static final String UNDECIDED = "undecided";

  private final CompletedRun run;
  private final RunResult result;
  private final JsonGenerator json;

  private ResultJson(CompletedRun run, JsonGenerator json) {
    this.run = run;
    this.result = run.result();
    this.json = json;
  }

  /** Returns the JSON object and a newline; {@code replay} is the command that replays the run. */
  public static String of(CompletedRun run, String version, String replay) {
    return JsonHelpers.document(json -> new ResultJson(run, json).write(version, replay));
  }

  /** Reads why a stored run as a whole was undecided. */
  static List<String> readUndecided(Path result) {
    return read(result).path(UNDECIDED).valueStream().map(JsonNode::asString).toList();
  }

  static Optional<String> readVerdict(Path result) {
    return read(result).path("verdict").stringValueOpt();
  }

  /** A recording also replays without its result, so a missing or unusable one has no fields. */
  private static JsonNode read(Path result) {
    try {
      return JsonMapper.shared().readTree(result);
    } catch (JacksonException unusable) {
      return MissingNode.getInstance();
    }
  }

  /** Returns a verdict as it is spelled in results and in {@code expect}. */
  public static String word(Verdict verdict) {
    return verdict.name().toLowerCase(Locale.ROOT);
  }

  /** Returns an expectation in scenario syntax. */
  public static String words(Expectation expectation) {
    return expectation.describe();
  }

  private void write(String version, String replay) {
    json.writeStringProperty("scenario", run.scenario().name());
    json.writeStringProperty("seed", Long.toString(result.seed()));
    json.writeStringProperty("version", version);
    json.writeStringProperty("verdict", word(result.verdict()));
    json.writeStringProperty("expected", words(run.scenario().expect()));
    json.writeBooleanProperty("asExpected", run.asExpected());
    DiagnosticsJson.write(json, run);
    json.writeStringProperty("fingerprint", FingerprintFormat.text(result.fingerprint()));
    json.writeNumberProperty("simulatedMillis", JsonValues.millis(result.end()));
    json.writeNumberProperty("recoveryMillis", JsonValues.millis(result.end() - result.measured()));
    json.writeNumberProperty("wallMillis", run.wallNanos() / 1_000_000);
    json.writeNumberProperty("events", result.events());
    json.writeNumberProperty("messages", result.messages());
    operations(result.traffic().outcomes());
    ledger(result.traffic());
    result.notes().schedule().ifPresentOrElse(this::schedule, this::figures);
    JsonHelpers.objects(json, "idleFaults", result.computeIdleFaults(), this::idleFault);
    JsonHelpers.objects(json, "violations", result.violations(), this::violation);
    if (!result.undecided().isEmpty()) {
      JsonHelpers.strings(json, UNDECIDED, result.undecided());
    }
    if (!result.notes().diagnosis().isEmpty()) {
      json.writeStringProperty("diagnosis", result.notes().diagnosis());
    }
    JsonHelpers.objects(json, "checks", result.checks(), this::check);
    json.writeStringProperty("replay", replay);
  }

  /** The times of steps are arbitrary, so the figures that depend on them are null. */
  private void schedule(ScheduleProgress schedule) {
    json.writeObjectPropertyStart("schedule");
    json.writeNumberProperty("steps", schedule.steps());
    json.writeNumberProperty("taken", schedule.taken());
    json.writeStringProperty("impossible", schedule.impossible().orElse(null));
    json.writeNumberProperty("inFlight", schedule.inFlight().size());
    json.writeEndObject();
    json.writeNullProperty("latencyMillis");
    json.writeNullProperty("availability");
    JsonHelpers.objects(
        json, "faults", result.faults(), fault -> FaultImpactJson.span(json, fault));
  }

  private void figures() {
    clients(result.clientLoad());
    latency(result.latency());
    availability(result.availability());
    MeasurementsJson.sections(json, result.measurements(), MetricReportSection.Position.OPERATIONS);
    if (!result.levels().isEmpty()) {
      JsonHelpers.objects(json, "levels", result.levels(), this::gauge);
    }
    WarmUpAndServerLoadJson.write(json, result.readings());
    MeasurementsJson.sections(json, result.measurements(), MetricReportSection.Position.SERVERS);
    PluginLoader.providers(RunOutputPlugin.class)
        .forEach(family -> family.writeMembers(json, result));
    MeasurementsJson.write(json, result.measurements());
    FaultImpactJson.write(json, result);
  }

  private void operations(OperationSummary.Outcomes counts) {
    json.writeObjectPropertyStart("operations");
    json.writeNumberProperty("ok", counts.ok());
    json.writeNumberProperty("failed", counts.failed());
    json.writeNumberProperty("unknown", counts.unknown());
    json.writeNumberProperty("clientBusy", counts.clientBusy());
    json.writeEndObject();
  }

  private void ledger(ClientStatistics traffic) {
    ClassCounts counts = traffic.classes();
    json.writeObjectPropertyStart("ledger");
    json.writeNumberProperty("due", counts.total());
    for (OperationClass type : OperationClass.values()) {
      json.writeNumberProperty(type.key(), counts.of(type));
    }
    json.writeEndObject();
    if (counts.hasBusinessOutcomes() && result.notes().schedule().isEmpty()) {
      businessOutcomes(traffic);
    }
    if (!traffic.answers().isEmpty()) {
      json.writeObjectPropertyStart("answers");
      traffic.answers().forEach((answer, count) -> json.writeNumberProperty(answer, count));
      json.writeEndObject();
    }
    result
        .readings()
        .saturated()
        .ifPresent(server -> json.writeStringProperty("saturated", server.server().name()));
  }

  private void businessOutcomes(ClientStatistics traffic) {
    ClassCounts counts = traffic.classes();
    List<Map<BusinessOutcome, Long>> windows = traffic.businessPerWindow();
    json.writeObjectPropertyStart("outcomes");
    for (BusinessOutcome outcome : BusinessOutcome.values()) {
      json.writeNumberProperty(outcome.key(), counts.of(outcome));
    }
    json.writeNumberProperty(
        "windowMillis", JsonValues.millis(traffic.availability().windows().length()));
    json.writeObjectPropertyStart("perWindow");
    for (BusinessOutcome outcome : BusinessOutcome.values()) {
      json.writeArrayPropertyStart(outcome.key());
      windows.forEach(window -> json.writeNumber(window.getOrDefault(outcome, 0L)));
      json.writeEndArray();
    }
    json.writeEndObject();
    json.writeEndObject();
  }

  /** Writes {@code overloadedClients} if the clients, not a server, limited the request rate. */
  private void clients(ClientLoad load) {
    if (load.isTooMuch() && result.readings().saturated().isEmpty()) {
      json.writeObjectPropertyStart("overloadedClients");
      json.writeNumberProperty("clients", load.clients());
      json.writeNumberProperty("ratePerSecond", JsonHelpers.truncated(load.rate(), 2));
      json.writeNumberProperty("clientsNeeded", load.clientsNeeded());
      json.writeNumberProperty(
          "ratePerSecondCarried", JsonHelpers.truncated(load.rateCarried(), 2));
      json.writeEndObject();
    }
  }

  /** Writes the latencies, which are null if no operation succeeded. */
  private void latency(Optional<Latency> latency) {
    json.writeObjectPropertyStart("latencyMillis");
    JsonHelpers.millis(json, "p50", latency.map(Latency::p50));
    JsonHelpers.millis(json, "p90", latency.map(Latency::p90));
    JsonHelpers.millis(json, "p99", latency.map(Latency::p99));
    JsonHelpers.millis(json, "max", latency.map(Latency::max));
    JsonHelpers.millis(json, "mean", result.traffic().meanLatency());
    json.writeEndObject();
  }

  private void availability(Availability availability) {
    json.writeObjectPropertyStart("availability");

    json.writeNumberProperty("share", JsonHelpers.truncated(availability.share(), 6));
    json.writeNumberProperty("counted", availability.due());
    json.writeNumberProperty("succeeded", availability.succeeded());
    if (result.traffic().serviceLevels().measuresOutages()) {
      json.writeNumberProperty(
          "outageThresholdMillis",
          JsonValues.millis(result.traffic().serviceLevels().objective().nanos()));
    } else {
      json.writeNullProperty("outageThresholdMillis");
    }
    outages(json, availability.outages());
    new ServiceLevelJson(json, result).availability();
    json.writeObjectPropertyStart("byKind");
    result
        .traffic()
        .byKind()
        .forEach((kind, served) ->
            json.writeNumberProperty(kind, JsonHelpers.truncated(served.share(), 6)));
    json.writeEndObject();
    json.writeEndObject();
  }

  static void outages(JsonGenerator json, List<Availability.Outage> outages) {
    json.writeArrayPropertyStart("outages");
    for (Availability.Outage outage : outages) {
      json.writeStartObject();
      json.writeNumberProperty("fromMillis", JsonValues.millis(outage.from()));
      json.writeNumberProperty("toMillis", JsonValues.millis(outage.to()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private void gauge(GaugeSeries level) {
    GaugeSummary summary = result.summary(level);
    json.writeStringProperty("name", level.name());
    json.writeNumberProperty("most", summary.greatest());
    json.writeNumberProperty("longestMillis", JsonValues.millis(summary.longest()));
  }

  private void idleFault(IdleFault fault) {
    json.writeStringProperty("id", fault.id());
    json.writeStringProperty("fault", fault.label());
    json.writeStringProperty("why", fault.why());
  }

  private void violation(Violation violation) {
    json.writeStringProperty("check", violation.check());
    json.writeStringProperty("message", violation.message());
    json.writeNumberProperty("timeMillis", JsonValues.millis(violation.time()));
    if (violation.event() == Violation.AT_THE_END) {
      json.writeNullProperty("event");
    } else {
      json.writeNumberProperty("event", violation.event());
    }
    violation.anomaly().flatMap(Anomaly::report).ifPresent(this::report);
  }

  private void report(HistoryReport report) {
    json.writeObjectPropertyStart("report");
    new HistoryReportJson(json, this::location).members(report);
    json.writeEndObject();
  }

  private void location(Operation operation) {
    json.writeStringProperty("client", operation.client().name());
    json.writeNumberProperty("fromMillis", JsonValues.millis(operation.invoked()));
    json.writeNumberProperty("toMillis", JsonValues.millis(operation.completed()));
  }

  private void check(CheckResult check) {
    json.writeStringProperty("name", check.name());
    json.writeStringProperty("verdict", word(check.verdict()));
    json.writeNumberProperty("evaluations", check.evaluations());
    if (check.verdict() == Verdict.UNDECIDED) {
      check.why().ifPresent(why -> json.writeStringProperty("reason", why));
    }
    check.worst().ifPresent(this::worst);
  }

  private void worst(WorstSpan span) {
    json.writeObjectPropertyStart("worst");
    json.writeNumberProperty("fromMillis", JsonValues.millis(span.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(span.to()));
    if (span.measure() == WorstSpan.Measure.AVAILABILITY) {
      json.writeNumberProperty("share", JsonHelpers.truncated(span.value(), 6));
    } else {
      json.writeNumberProperty("latencyMillis", JsonValues.millis((long) span.value()));
      json.writeBooleanProperty("lowerBound", span.isLowerBound());
    }
    json.writeEndObject();
  }
}
