package dev.faultline.protocols.services.metrics;

import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.EdgeFigures;
import dev.faultline.protocols.services.callgraph.CallGraphFigures.ServiceFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The members of a run's JSON object that list its services, edges and cluster events. */
final class CallGraphJson {
  private static final int DECIMALS = 6;

  /** The components are the members of the JSON object. */
  private record Event(
      String kind, String text, long count, Duration firstMillis, Duration lastMillis) {}

  private CallGraphJson() {}

  static Map<String, Object> of(CallGraphFigures figures) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("services", figures.services().stream().map(CallGraphJson::service).toList());
    json.put("edges", figures.edges().stream().map(CallGraphJson::edge).toList());
    json.put(
        "clusterEvents", figures.cluster().events().stream().map(CallGraphJson::event).toList());
    return json;
  }

  private static Map<String, Object> service(ServiceFigures service) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", service.name());
    addCalls(json, service.calls());
    json.put("minReadyPods", service.minReady());
    json.put("maxReadyPods", service.maxReady());
    json.put("restarts", service.restarts());
    json.put("meanCores", truncated(service.meanCores()));
    json.put("throttledShare", truncated(service.throttledShare()));
    return json;
  }

  private static Map<String, Object> edge(EdgeFigures edge) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("from", edge.edge().from());
    json.put("to", edge.edge().to());
    addCalls(json, edge.calls());
    return json;
  }

  private static void addCalls(Map<String, Object> json, CallStats calls) {
    json.put("calls", calls.calls());
    json.put("failed", calls.failed());
    json.put("attempts", calls.attempts());
    json.put("availability", perCall(calls.succeeded(), calls));
    json.put("attemptsPerCall", perCall(calls.attempts(), calls));
    Optional<CallStats> timed = calls.succeeded() == 0 ? Optional.empty() : Optional.of(calls);
    json.put("p50Millis", timed.map(CallStats::p50).map(Duration::ofNanos));
    json.put("p99Millis", timed.map(CallStats::p99).map(Duration::ofNanos));
  }

  private static Event event(ClusterEvent event) {
    return new Event(
        event.kind().name().toLowerCase(Locale.ROOT),
        event.text(),
        event.count(),
        Duration.ofNanos(event.first()),
        Duration.ofNanos(event.last()));
  }

  private static Optional<BigDecimal> perCall(long count, CallStats calls) {
    return calls.calls() == 0
        ? Optional.empty()
        : Optional.of(
            BigDecimal.valueOf(count)
                .divide(BigDecimal.valueOf(calls.calls()), DECIMALS, RoundingMode.DOWN)
                .stripTrailingZeros());
  }

  private static BigDecimal truncated(double number) {
    return BigDecimal.valueOf(number).setScale(DECIMALS, RoundingMode.DOWN).stripTrailingZeros();
  }
}
