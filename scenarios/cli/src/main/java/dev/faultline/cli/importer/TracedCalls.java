package dev.faultline.cli.importer;

import dev.faultline.cli.importer.traces.ObservedCallGraph;
import dev.faultline.scenario.tree.Place;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Writes the endpoints that traces show, into the workloads of the same name or new services. */
final class TracedCalls {

  private static final Duration MAX_CPU = Duration.ofMillis(1);
  private static final double DEFAULT_RATE = 10;

  private final Map<String, ServiceDraft> byTracedName = new LinkedHashMap<>();

  private TracedCalls() {}

  /** Adds the services that only the traces have to {@code services}. */
  static Traffic write(
      ObservedCallGraph graph, Place file, List<ServiceDraft> services, ServiceNames names) {
    TracedCalls calls = new TracedCalls();
    calls.match(graph, services, (traced, service) -> service.name.equals(traced));
    calls.match(graph, services, (traced, service) -> service.hostNames.contains(traced));
    calls.match(graph, services, (traced, service) -> stem(service.name).equals(stem(traced)));
    for (ServiceDraft service : services) {
      if (!calls.byTracedName.containsValue(service)) {
        service.lines.add("# No trace shows this service, so it gets no requests.");
      }
    }
    for (String traced : graph.services().keySet()) {
      if (!calls.byTracedName.containsKey(traced)) {
        ServiceDraft service = new ServiceDraft(names.claim(traced), file);
        service.replicas = 2;
        service.maxReplicas = 2;
        service.set("replicas", "2 # guess: no manifest describes " + traced);
        services.add(service);
        calls.byTracedName.put(traced, service);
      }
    }
    graph.services().forEach(calls::endpoints);
    Map<String, Double> routes = new LinkedHashMap<>();
    graph
        .routes()
        .forEach((route, share) -> {
          int slash = route.indexOf('/');
          routes.put(calls.service(route.substring(0, slash)).name + route.substring(slash), share);
        });
    return new Traffic(
        routes,
        "the shares in the traces",
        graph.requestsPerSecond().orElse(DEFAULT_RATE),
        graph.requestsPerSecond().isPresent()
            ? "guess: the rate of the traces; divide it by their sampling rate"
            : "guess: the traces show no rate");
  }

  private void match(
      ObservedCallGraph graph,
      List<ServiceDraft> services,
      BiPredicate<String, ServiceDraft> isSame) {
    for (String traced : graph.services().keySet()) {
      for (ServiceDraft service : services) {
        if (!byTracedName.containsKey(traced)
            && service.replicas > 0
            && isSame.test(traced, service)
            && !byTracedName.containsValue(service)) {
          byTracedName.put(traced, service);
          if (!service.name.equals(traced)) {
            service.guess("this is " + traced + " in the traces");
          }
        }
      }
    }
  }

  private static String stem(String name) {
    return name.replace("-", "").replaceFirst("(service|svc)$", "");
  }

  private ServiceDraft service(String traced) {
    return Objects.requireNonNull(byTracedName.get(traced));
  }

  private void endpoints(String traced, Map<String, ObservedCallGraph.Endpoint> endpoints) {
    ServiceDraft service = service(traced);
    if (endpoints.values().stream().anyMatch(ObservedCallGraph.Endpoint::isDatabase)) {
      service.database("the traces show queries");
    }
    service.guess(
        "traces do not separate CPU from waiting; cpu is 10% of the self time, at most 1ms");
    service.lines.add("endpoints:");
    endpoints.forEach((name, endpoint) -> {
      Duration cpu = Collections.min(List.of(MAX_CPU, endpoint.selfMedian().dividedBy(10)));
      String median = Durations.format(endpoint.selfMedian().minus(cpu));
      boolean varies =
          endpoint.selfMedian().isPositive()
              && endpoint.selfP99().compareTo(endpoint.selfMedian()) > 0;
      service.lines.add(
          "  "
              + (name.matches("(?i)[0-9_].*|true|false|null") ? '"' + name + '"' : name)
              + ": # spans: "
              + endpoint.samples());
      service.lines.add("    cpu: " + Durations.format(cpu));
      service.lines.add(
          "    wait: "
              + (varies
                  ? "{ lognormal: { median: "
                      + median
                      + ", p99: "
                      + Durations.format(endpoint.selfP99().minus(cpu))
                      + " } }"
                  : median));
      if (endpoint.errorShare() > 0) {
        service.lines.add("    errors: " + percent(endpoint.errorShare()));
      }
      if (!endpoint.steps().isEmpty()) {
        service.lines.add("    calls:");
      }
      endpoint.steps().forEach(step -> service.lines.add("      - " + step(step)));
    });
  }

  private String step(List<ObservedCallGraph.Call> calls) {
    ObservedCallGraph.Call first = calls.getFirst();
    return calls.size() > 1 || (first.isConcurrent() && first.times() > 1)
        ? "parallel: " + calls.stream().map(this::call).toList()
        : call(first);
  }

  private String call(ObservedCallGraph.Call call) {
    String target = service(call.service()).name + "/" + call.endpoint();
    if (call.times() == 1 && call.probability() >= 1) {
      return target;
    }
    return new FlowMapping()
        .put("call", target)
        .putIfPresent("times", Optional.of(call.times()).filter(times -> times > 1))
        .putIfPresent(
            "probability",
            Optional.of(call.probability()).filter(share -> share < 1).map(TracedCalls::percent))
        .toString();
  }

  private static String percent(double share) {
    return ScenarioText.rounded(share * 100) + "%";
  }
}
