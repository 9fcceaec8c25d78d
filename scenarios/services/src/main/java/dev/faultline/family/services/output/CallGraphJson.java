package dev.faultline.family.services.output;

import dev.faultline.callgraph.Alert;
import dev.faultline.callgraph.CallGraphFigures;
import dev.faultline.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.callgraph.CallStats;
import dev.faultline.callgraph.ClusterEvent;
import dev.faultline.callgraph.ClusterLog;
import dev.faultline.cli.record.JsonText;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.PagingReport;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;

/** Writes the services, edges and alerts of a system of services into a run's JSON object. */
final class CallGraphJson {
  private static final int DECIMALS = 6;

  private final JsonGenerator json;

  private CallGraphJson(JsonGenerator json) {
    this.json = json;
  }

  static void write(JsonGenerator json, RunResult result) {
    result.readings().callGraph().ifPresent(all -> new CallGraphJson(json).write(all, result));
  }

  private void write(CallGraphFigures figures, RunResult result) {
    JsonText.objects(json, "services", figures.services(), this::service);
    JsonText.objects(json, "edges", figures.edges(), this::edge);
    JsonText.objects(json, "clusterEvents", figures.cluster().events(), this::event);
    JsonText.objects(json, "podsHit", podsHit(result), this::podHit);
    List<Alert> falsePages = result.paging().map(PagingReport::falsePages).orElse(List.of());
    figures
        .alerts()
        .ifPresent(alerts ->
            JsonText.objects(
                json, "alerts", alerts, each -> alert(each, falsePages.contains(each))));
  }

  private void event(ClusterEvent event) {
    json.writeStringProperty("kind", event.kind().name().toLowerCase(Locale.ROOT));
    json.writeStringProperty("text", event.text());
    json.writeNumberProperty("count", event.count());
    json.writeNumberProperty("firstMillis", JsonValues.millis(event.first()));
    json.writeNumberProperty("lastMillis", JsonValues.millis(event.last()));
  }

  private record PodHit(FaultSpan fault, ClusterLog.Binding binding) {}

  private static List<PodHit> podsHit(RunResult result) {
    return result.faults().stream()
        .flatMap(fault -> result.podsHit(fault).stream().map(pod -> new PodHit(fault, pod)))
        .toList();
  }

  private void podHit(PodHit hit) {
    json.writeStringProperty("fault", hit.fault().id());
    json.writeStringProperty("pod", hit.binding().pod().name());
    json.writeStringProperty("host", hit.binding().host().name());
    json.writeBooleanProperty("primary", hit.binding().isPrimary());
  }

  private void service(ServiceFigures service) {
    json.writeStringProperty("name", service.name());
    calls(service.calls());
    json.writeNumberProperty("minReadyPods", service.minReady());
    json.writeNumberProperty("maxReadyPods", service.maxReady());
    json.writeNumberProperty("restarts", service.restarts());
    json.writeNumberProperty("meanCores", JsonText.truncated(service.meanCores(), DECIMALS));
    json.writeNumberProperty(
        "throttledShare", JsonText.truncated(service.throttledShare(), DECIMALS));
  }

  private void edge(EdgeFigures edge) {
    json.writeStringProperty("from", edge.edge().from());
    json.writeStringProperty("to", edge.edge().to());
    calls(edge.calls());
  }

  private void calls(CallStats calls) {
    json.writeNumberProperty("calls", calls.calls());
    json.writeNumberProperty("failed", calls.failed());
    json.writeNumberProperty("attempts", calls.attempts());
    perCall("availability", calls.succeeded(), calls);
    perCall("attemptsPerCall", calls.attempts(), calls);
    Optional<CallStats> timed = calls.succeeded() == 0 ? Optional.empty() : Optional.of(calls);
    JsonText.millis(json, "p50Millis", timed.map(CallStats::p50));
    JsonText.millis(json, "p99Millis", timed.map(CallStats::p99));
  }

  private void perCall(String name, long count, CallStats calls) {
    if (calls.calls() == 0) {
      json.writeNullProperty(name);
    } else {
      json.writeNumberProperty(
          name,
          BigDecimal.valueOf(count)
              .divide(BigDecimal.valueOf(calls.calls()), DECIMALS, RoundingMode.DOWN)
              .stripTrailingZeros());
    }
  }

  private void alert(Alert alert, boolean isFalsePage) {
    json.writeStringProperty("name", alert.name());
    json.writeBooleanProperty("pages", alert.pages());
    json.writeNumberProperty("fromMillis", JsonValues.millis(alert.from()));
    json.writeNumberProperty("toMillis", JsonValues.millis(alert.to()));
    json.writeBooleanProperty("falsePage", isFalsePage);
  }
}
