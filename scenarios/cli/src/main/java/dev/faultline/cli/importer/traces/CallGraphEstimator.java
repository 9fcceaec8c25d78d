package dev.faultline.cli.importer.traces;

import dev.faultline.cli.importer.traces.ObservedCallGraph.Call;
import dev.faultline.cli.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.cli.importer.traces.Request.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Summarizes requests by endpoint, and cuts the calls that a scenario cannot express. */
final class CallGraphEstimator {
  /** The deepest nesting of calls that the protocol accepts. */
  private static final int MAX_DEPTH = 100;

  private final SortedMap<Address, List<Request>> requests = new TreeMap<>();
  private final SortedMap<String, SortedMap<String, Endpoint>> services = new TreeMap<>();
  private final Warnings warnings;
  private final Set<Address> path = new HashSet<>();

  /** The levels of calls below each finished endpoint. */
  private final Map<Address, Integer> heights = new HashMap<>();

  private CallGraphEstimator(Warnings warnings) {
    this.warnings = warnings;
  }

  static ObservedCallGraph estimate(
      List<Address> entries, List<Request> all, OptionalDouble rate, Warnings warnings) {
    CallGraphEstimator graph = new CallGraphEstimator(warnings);
    for (Request request : all) {
      graph.requests.computeIfAbsent(request.address(), key -> new ArrayList<>()).add(request);
    }
    // From the entries first, so that a cycle is cut at the call that leads back.
    new TreeSet<>(entries).forEach(graph::visit);
    graph.requests.keySet().forEach(graph::visit);
    SortedMap<String, Double> routes = new TreeMap<>();
    entries.forEach(entry -> routes.merge(entry.toString(), 1.0, Double::sum));
    routes.replaceAll((route, count) -> count / entries.size());
    return new ObservedCallGraph(graph.services, routes, rate, warnings.lines());
  }

  private void visit(Address address) {
    if (heights.containsKey(address)) {
      return;
    }
    List<Request> samples = Objects.requireNonNull(requests.get(address));
    path.add(address);
    heights.put(address, 0);
    List<List<Call>> steps = new ArrayList<>();
    for (List<Call> step : StepEstimator.steps(samples, warnings)) {
      List<Call> kept = new ArrayList<>();
      for (Call call : step) {
        if (follow(address, new Address(call.service(), call.endpoint()))) {
          kept.add(call);
        }
      }
      if (!kept.isEmpty()) {
        steps.add(List.copyOf(kept));
      }
    }
    path.remove(address);
    services
        .computeIfAbsent(address.service(), service -> new TreeMap<>())
        .put(address.endpoint(), endpoint(samples, steps));
  }

  /** Visits a callee, and returns whether the call is kept. */
  private boolean follow(Address caller, Address callee) {
    String cut = "the call from " + caller + " to " + callee + " is left out: ";
    if (path.contains(callee)) {
      warnings.add(cut + "it is recursive");
      return false;
    }
    if (path.size() + heights.getOrDefault(callee, 0) >= MAX_DEPTH) {
      warnings.add(cut + "calls nest too deeply");
      return false;
    }
    visit(callee);
    heights.merge(caller, heights.getOrDefault(callee, 0) + 1, Math::max);
    return true;
  }

  private static Endpoint endpoint(List<Request> samples, List<List<Call>> steps) {
    long[] self = samples.stream().mapToLong(Request::selfNanos).sorted().toArray();
    return new Endpoint(
        percentile(self, 50),
        percentile(self, 99),
        (double) samples.stream().filter(Request::failedItself).count() / samples.size(),
        samples.size(),
        List.copyOf(steps),
        samples.stream().anyMatch(Request::isDatabase));
  }

  /** Uses the nearest rank. */
  private static Duration percentile(long[] sorted, int percent) {
    return Duration.ofNanos(sorted[Math.ceilDiv(sorted.length * percent, 100) - 1]);
  }
}
