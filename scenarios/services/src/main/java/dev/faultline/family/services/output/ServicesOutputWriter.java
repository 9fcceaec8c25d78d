package dev.faultline.family.services.output;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.output.record.JsonHelpers;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.record.RunOutputPlugin;
import dev.faultline.protocols.services.BadShareEvaluated;
import dev.faultline.protocols.services.BurnRateEvaluated;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.ClusterLog;
import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.metrics.PagingReport;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Writes the sampled traces, and the JSON members that relate pods and alerts to faults. */
public final class ServicesOutputWriter implements RunOutputPlugin {
  private static final String OTLP_TRACES = "traces.otlp.json";

  /** The components are the members of the JSON object. */
  private record PodHit(String fault, NodeId pod, NodeId host, boolean primary) {}

  /** Likewise. */
  private record InitialPod(NodeId pod, NodeId host, boolean primary) {}

  @Override
  public void writeMembers(JsonGenerator json, RunResult result) {
    Optional<CallGraphFigures> figures = CallGraphFigures.of(result.readings());
    if (figures.isEmpty()) {
      return;
    }
    json.writeName("podsHit");
    JsonValues.value(json, podsHit(result, figures.get().cluster()));
    json.writeName("initialPods");
    JsonValues.value(json, initialPods(figures.get()));
    figures
        .get()
        .alerts()
        .ifPresent(alerts -> {
          List<Alert> falsePages = PagingReport.of(result.ending()).orElseThrow().falsePages();
          JsonHelpers.objects(
              json, "alerts", alerts, each -> alert(json, each, falsePages.contains(each)));
        });
    result.measurements().details(BurnRateEvaluated.class).ifPresent(peak -> burnRate(json, peak));
    result.measurements().details(BadShareEvaluated.class).ifPresent(peak -> badShare(json, peak));
  }

  private static void badShare(JsonGenerator json, BadShareEvaluated peak) {
    json.writeObjectPropertyStart("peakBadShare");
    json.writeStringProperty("alert", peak.alert());
    json.writeNumberProperty("share", JsonHelpers.truncated(peak.share(), 6));
    json.writeNumberProperty("threshold", peak.threshold());
    json.writeEndObject();
  }

  private static List<InitialPod> initialPods(CallGraphFigures figures) {
    return figures.cluster().bindings().stream()
        .filter(pod -> pod.from() == 0)
        .map(pod -> new InitialPod(pod.pod(), pod.host(), pod.isPrimary()))
        .sorted(Comparator.comparing(InitialPod::pod))
        .toList();
  }

  private static void burnRate(JsonGenerator json, BurnRateEvaluated peak) {
    json.writeObjectPropertyStart("peakBurnRate");
    json.writeStringProperty("alert", peak.alert());
    json.writeNumberProperty("rate", JsonHelpers.truncated(peak.rate(), 6));
    json.writeNumberProperty("threshold", peak.threshold());
    json.writeEndObject();
  }

  private static List<PodHit> podsHit(RunResult result, ClusterLog log) {
    return result.faults().stream()
        .flatMap(fault ->
            log.podsHitBy(fault).stream()
                .map(pod -> new PodHit(fault.id(), pod.pod(), pod.host(), pod.isPrimary())))
        .toList();
  }

  private static void alert(JsonGenerator json, Alert alert, boolean isFalsePage) {
    json.writeStringProperty("name", alert.name());
    json.writeBooleanProperty("pages", alert.pages());
    json.writeNumberProperty("fromMillis", JsonValues.millis(alert.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(alert.to()));
    json.writeBooleanProperty("falsePage", isFalsePage);
  }

  @Override
  public Consumer<FaultImpact> faultMembers(JsonGenerator json, RunResult result) {
    Map<FaultImpact, FaultPage> pages = new HashMap<>();
    PagingReport.of(result.ending())
        .ifPresent(report -> report.faults().forEach(page -> pages.put(page.impact(), page)));
    return impact -> Optional.ofNullable(pages.get(impact)).ifPresent(page -> page(json, page));
  }

  private static void page(JsonGenerator json, FaultPage fault) {
    String outcome = fault.timeToPage().kind().word();
    json.writeStringProperty("page", fault.wasAlreadyFiring() ? "already firing" : outcome);
    JsonHelpers.millis(json, "pageMillis", fault.nanos());
    json.writeName("pageAlert");
    fault.page().ifPresentOrElse(alert -> json.writeString(alert.name()), json::writeNull);
  }

  @Override
  public void writeFiles(Path folder, RunFolder.Contents contents) throws IOException {
    RunResult result = contents.run().result();
    List<SampledTrace> sampled =
        CallGraphFigures.of(result.readings()).map(CallGraphFigures::traces).orElse(List.of());
    if (!sampled.isEmpty()) {
      OtlpFileWriter.write(folder.resolve(OTLP_TRACES), sampled, result.seed());
    }
  }
}
