package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.InputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the endpoints of services for which only the configured addresses are known. */
final class InferredCallWriter {

  /** A ConfigMap that all services share would otherwise multiply the calls at every level. */
  private static final int MAX_CALLS_PER_REQUEST = 100;

  private static final double MAX_RATE = 20;
  private static final double MAX_UTILIZATION = 0.3;

  /** The number of calls that a request causes, for each finished service, callees first. */
  private final Map<ImportedServiceDraft, Integer> calls = new LinkedHashMap<>();

  private final Set<ImportedServiceDraft> visited = new LinkedHashSet<>();

  private InferredCallWriter() {}

  static IngressTraffic write(List<ImportedServiceDraft> services) {
    InferredCallWriter graph = new InferredCallWriter();
    List<ImportedServiceDraft> running =
        services.stream().filter(service -> service.replicas > 0).toList();
    // A caller without a Service, such as a worker, is where the requests to its callees start.
    List<ImportedServiceDraft> connected =
        running.stream()
            .filter(service -> !service.hostNames.isEmpty() || !service.callees.isEmpty())
            .toList();
    List<ImportedServiceDraft> candidates = connected.isEmpty() ? running : connected;
    List<ImportedServiceDraft> exposed =
        candidates.stream().filter(service -> service.isExposed).toList();
    // Starting at the entries makes the calls that point back towards them the ones to drop.
    Stream.of(exposed, uncalled(candidates), services).flatMap(List::stream).forEach(graph::visit);
    List<ImportedServiceDraft> entries = exposed.isEmpty() ? uncalled(candidates) : exposed;
    if (entries.isEmpty()) {
      throw new InputException(services.getFirst().place, "every workload has 0 replicas");
    }
    Map<ImportedServiceDraft, Double> visits = graph.visits(entries);
    services.forEach(service -> endpoints(service, visits.containsKey(service)));
    Map<String, Double> routes = new LinkedHashMap<>();
    entries.forEach(entry -> routes.put(entry.name + "/default", 1.0));
    return new IngressTraffic(
        routes,
        "guess: equal shares for the services that "
            + (exposed.isEmpty() ? "no other service calls" : "are exposed outside the cluster"),
        rate(visits),
        "guess: a light load",
        Optional.empty(),
        Optional.empty());
  }

  private static List<ImportedServiceDraft> uncalled(List<ImportedServiceDraft> services) {
    return services.stream()
        .filter(
            service -> services.stream().noneMatch(caller -> caller.callees.containsKey(service)))
        .toList();
  }

  private void visit(ImportedServiceDraft service) {
    if (!visited.add(service)) {
      return;
    }
    int total = 0;
    List<String> cyclic = new ArrayList<>();
    List<String> excess = new ArrayList<>();
    for (ImportedServiceDraft callee : List.copyOf(service.callees.keySet())) {
      boolean isFirstCaller = !visited.contains(callee);
      visit(callee);
      Integer below = calls.get(callee);
      if (below != null && (isFirstCaller || total + below < MAX_CALLS_PER_REQUEST)) {
        total += 1 + below;
      } else {
        (below == null ? cyclic : excess).add(callee.name);
        service.callees.remove(callee);
      }
    }
    if (!cyclic.isEmpty()) {
      service.ignored("calls that would close a cycle: " + String.join(", ", cyclic));
    }
    if (!excess.isEmpty()) {
      service.ignored(
          "calls beyond "
              + MAX_CALLS_PER_REQUEST
              + " for one request: "
              + String.join(", ", excess));
    }
    calls.put(service, total);
  }

  /** Endpoints that no request reaches are comments, because a run would warn of them. */
  private static void endpoints(ImportedServiceDraft service, boolean isReached) {
    List<String> lines =
        new ArrayList<>(
            List.of("endpoints:", "  default:", "    cpu: 1ms # guess: manifests give no times"));
    if (!service.callees.isEmpty()) {
      lines.add("    calls:");
    }
    service.callees.forEach((callee, key) ->
        lines.add(
            "      - "
                + callee.name
                + " "
                + ImportedServiceDraft.comment("guess: named in " + key)));
    if (!isReached) {
      service.lines.add("# No route leads here, so this service gets no requests.");
      lines.replaceAll("# "::concat);
    }
    service.lines.addAll(lines);
  }

  /** Returns the mean number of calls that each service gets for one request. */
  private Map<ImportedServiceDraft, Double> visits(List<ImportedServiceDraft> entries) {
    Map<ImportedServiceDraft, Double> visits = new LinkedHashMap<>();
    entries.forEach(entry -> visits.put(entry, 1.0 / entries.size()));
    for (ImportedServiceDraft service : List.copyOf(calls.keySet()).reversed()) {
      Double own = visits.get(service);
      if (own != null) {
        service.callees.keySet().forEach(callee -> visits.merge(callee, own, Double::sum));
      }
    }
    return visits;
  }

  /** Returns a rate that keeps every service well below its CPU, at 1 ms for each request. */
  private static double rate(Map<ImportedServiceDraft, Double> visits) {
    double rate = MAX_RATE;
    for (Map.Entry<ImportedServiceDraft, Double> own : visits.entrySet()) {
      ImportedServiceDraft service = own.getKey();
      long millicores = service.cpuLimit > 0 ? service.cpuLimit : 1000;
      rate = Math.min(rate, MAX_UTILIZATION * millicores * service.replicas / own.getValue());
    }
    return rate;
  }
}
