package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.MappingBuilder.Item;
import dev.faultline.family.services.importer.traces.ObservedCallGraph;
import dev.faultline.family.services.importer.traces.ObservedCallGraph.Call;
import dev.faultline.family.services.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.family.services.importer.traces.SpanAccounting;
import dev.faultline.family.services.importer.traces.SpanAccounting.WrittenEndpoint;
import dev.faultline.family.services.importer.traces.TraceReader;
import dev.faultline.scenario.tree.EntryLayout.Style;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the endpoints that traces show, into the workloads of the same name or new services. */
final class TracedEndpointWriter {

  private static final double DEFAULT_RATE = 10;
  private static final double MIN_RATE = 1;

  /** The limit of a retry policy. */
  private static final int MAX_ATTEMPTS = 100;

  private final ObservedCallGraph graph;
  private final SpanAccounting spans;
  private final TracedServiceMatcher matcher;
  private final TrafficRouter router;

  /** The traced service that each workload runs, and the endpoints that requests reach there. */
  private final Map<ImportedServiceDraft, String> tracedNames = new HashMap<>();

  private final Map<ImportedServiceDraft, SortedMap<String, Endpoint>> reached = new HashMap<>();
  private final Set<WrittenEndpoint> written = new HashSet<>();

  private TracedEndpointWriter(
      TraceReader.Traces traces, TracedServiceMatcher matcher, TrafficRouter router) {
    this.graph = traces.graph();
    this.spans = traces.spans();
    this.matcher = matcher;
    this.router = router;
  }

  /** Adds the services that only the traces have to {@code services}. */
  static IngressTraffic write(
      TraceReader.Traces traces,
      Place file,
      List<ImportedServiceDraft> services,
      ServiceNameAllocator names,
      TrafficRouter router) {
    ObservedCallGraph graph = traces.graph();
    TracedServiceMatcher matcher = new TracedServiceMatcher(graph, file, services, names, router);
    TracedEndpointWriter calls = new TracedEndpointWriter(traces, matcher, router);
    Map<String, Double> routes = new LinkedHashMap<>();
    for (Call route : graph.routes()) {
      CallTarget entry = matcher.entry(route.service());
      entry.backends().forEach(backend -> backend.isEntry = true);
      routes.merge(entry.name() + "/" + route.endpoint(), route.probability(), Double::sum);
      calls.reach(route, entry);
    }
    graph.services().keySet().forEach(calls::warnIfUnreached);
    warnOfUncalledAddresses(services);
    services.forEach(calls::endpoints);
    traces.spans().settle(graph, calls.written);
    services.forEach(TracedEndpointWriter::settleAddresses);
    double rate = graph.requestsPerSecond().orElse(0);
    return new IngressTraffic(
        routes,
        "the shares in the traces",
        rate >= MIN_RATE ? rate : DEFAULT_RATE,
        rate >= MIN_RATE
            ? "guess: the rate of the traces; too low if they are sampled and do not say so"
            : "guess: the traces show no rate, or less than one request per second",
        edges(graph.routes(), call -> matcher.entry(call.service())),
        network(graph.roundTrip()));
  }

  /** The simulated network may add no time that the spans lack, or that {@code wait} has too. */
  private static MappingBuilder network(Optional<Duration> roundTrip) {
    MappingBuilder network = new MappingBuilder();
    if (roundTrip.isEmpty()) {
      return network.put("latency", "1us").comment("the times of the spans include the network");
    }
    List<Tree.Mapping> links =
        Stream.of("from", "to")
            .map(end -> new MappingBuilder().put(end, "clients").put("latency", "1us").build())
            .toList();
    return network
        .put("latency", SpanSelfTimeSplitter.format(Math.max(1000, roundTrip.get().toNanos() / 2)))
        .comment("half the least that a call spends outside its server span; the rest is in wait")
        .put("links", Tree.list(links))
        .comment("the times of the traces begin at the first service");
  }

  private static void warnOfUncalledAddresses(List<ImportedServiceDraft> services) {
    Set<ImportedServiceDraft> warned = new HashSet<>();
    for (ImportedServiceDraft caller : services) {
      for (ConfiguredAddress address : caller.addresses) {
        ImportedServiceDraft callee = address.callee();
        if (caller.isReached
            && address.target().backends().stream().noneMatch(backend -> backend.isReached)
            && warned.add(callee)) {
          callee.warning(
              ImportDiagnostics.TRACE_MISMATCH,
              callee.place,
              caller.name
                  + " has the address of "
                  + callee.name
                  + ", but the traces show no call to it, so a fault there costs nothing");
        }
      }
    }
  }

  private static void settleAddresses(ImportedServiceDraft caller) {
    for (ConfiguredAddress address : caller.addresses) {
      if (address.target().backends().stream()
          .anyMatch(backend ->
              caller.callees().contains(backend)
                  || (caller.role == WorkloadRole.LOAD_GENERATOR && backend.isEntry))) {
        address.item().imported();
      } else {
        address.item().leftOut("the traces show no call to " + address.target().name());
      }
    }
  }

  /** Follows a call to all backends of its target, each with the calls of its own version. */
  private void reach(Call call, CallTarget target) {
    router.use(target);
    Endpoint merged = graph.endpoint(call);
    Map<String, Endpoint> revisions = merged.revisions();
    for (ImportedServiceDraft backend : target.backends()) {
      backend.isReached = true;
      tracedNames.put(backend, call.service());
      Optional<String> revision = Optional.of(revision(backend)).filter(revisions::containsKey);
      Endpoint endpoint = revision.map(revisions::get).orElse(merged);
      written.add(new WrittenEndpoint(call.service(), call.endpoint(), revision));
      if (reached
              .computeIfAbsent(backend, absent -> new TreeMap<>())
              .putIfAbsent(call.endpoint(), endpoint)
          == null) {
        for (Call next : endpoint.calls()) {
          CallTarget callee =
              backend.calls.computeIfAbsent(next.service(), name -> matcher.target(name, backend));
          reach(next, callee);
        }
      }
    }
  }

  /** Istio takes the revision of a pod from the first of these labels. */
  private static String revision(ImportedServiceDraft workload) {
    return Stream.of("service.istio.io/canonical-revision", "app.kubernetes.io/version", "version")
        .flatMap(label -> Stream.ofNullable(workload.labels.get(label)))
        .findFirst()
        .orElse("latest");
  }

  private void warnIfUnreached(String traced) {
    if (!tracedNames.containsValue(traced)) {
      ImportedServiceDraft workload = matcher.workload(traced);
      workload.warning(
          ImportDiagnostics.TRACE_MISMATCH,
          workload.place,
          "the traces show requests to "
              + traced
              + ", but the routes of the manifests send none to its callers");
    }
  }

  private void endpoints(ImportedServiceDraft service) {
    SortedMap<String, Endpoint> endpoints = reached.get(service);
    if (endpoints == null) {
      service.settings.commentLine(
          "No traced request leads here, so this service gets no requests.");
      return;
    }
    String traced = Objects.requireNonNull(tracedNames.get(service));
    noteSource(service, traced);
    if (endpoints.values().stream().anyMatch(Endpoint::isDatabase)) {
      service.database("the traces show queries");
    }
    Function<Call, CallTarget> targets =
        call -> Objects.requireNonNull(service.calls.get(call.service()));
    List<Call> calls =
        endpoints.values().stream().flatMap(endpoint -> endpoint.calls().stream()).toList();
    EdgeWriter edges = edges(calls, targets);
    calls.stream()
        .filter(spans::isGrpc)
        .map(targets)
        .filter(target -> !target.edge().has("http2"))
        .map(CallTarget::name)
        .distinct()
        .forEach(callee ->
            edges.add(
                callee,
                new MappingBuilder().put("http2", true),
                "the traces show gRPC; guess: the client does not balance over the pods itself"));
    edges.writeTo(service.settings);
    service.guess(
        "traces do not separate CPU from waiting; cpu is 10% of the self time, at most 1ms");
    MappingBuilder byName = new MappingBuilder();
    endpoints.forEach((name, endpoint) ->
        byName
            .block(name, settings(endpoint, targets))
            .comment(
                endpoint.operation().map(operation -> operation + "; ").orElse("")
                    + "spans: "
                    + endpoint.samples()));
    service.settings.block("endpoints", byName);
  }

  private static MappingBuilder settings(Endpoint endpoint, Function<Call, CallTarget> targets) {
    MappingBuilder settings =
        new MappingBuilder()
            .put("cpu", SpanSelfTimeSplitter.cpu(endpoint))
            .put("wait", SpanSelfTimeSplitter.waitTime(endpoint));
    if (endpoint.errorShare() > 0) {
      settings.put("errors", ImportedScenarioFormatter.share(endpoint.errorShare()));
    }
    return settings.list(
        "calls", Style.BLOCK, endpoint.steps().stream().map(step -> step(step, targets)).toList());
  }

  /** Says from which spans the endpoints of a workload come, unless that is obvious. */
  private void noteSource(ImportedServiceDraft service, String traced) {
    Set<String> revisions = spans.revisions(traced);
    if (!revisions.isEmpty()
        && !revisions.contains(revision(service))
        && matcher.hasSeveralWorkloads(traced)) {
      service.warning(
          ImportDiagnostics.TRACE_MISMATCH,
          service.place,
          "the traces show only other versions of "
              + traced
              + ", so "
              + service.name
              + " gets their calls and times; import traces that cover it, or check its calls");
    } else if (Collections.frequency(tracedNames.values(), traced) > 1) {
      service.guess(
          "this is one of the workloads of "
              + traced
              + " in the traces; it gets the calls and times of "
              + (revisions.isEmpty() ? "them all" : "its own version"));
    } else if (!service.name.equals(traced) && !service.labels.isEmpty()) {
      service.guess("this is " + traced + " in the traces");
    }
  }

  /** Without its retries, a caller would pass on errors that users did not see. */
  private static EdgeWriter edges(List<Call> calls, Function<Call, CallTarget> targets) {
    EdgeWriter edges = new EdgeWriter();
    Map<String, List<Call>> retried = new TreeMap<>();
    for (Call call : calls) {
      CallTarget target = targets.apply(call);
      edges.add(target);
      if (call.attempts() > 1) {
        retried.computeIfAbsent(target.name(), callee -> new ArrayList<>()).add(call);
      }
    }
    retried.values().forEach(own -> addRetries(own, targets.apply(own.getFirst()), edges));
    return edges;
  }

  /** The attempts of a sidecar and of its application multiply, so each counts for only one. */
  private static void addRetries(List<Call> calls, CallTarget target, EdgeWriter edges) {
    int all = calls.stream().mapToInt(Call::attempts).max().orElseThrow();
    int own =
        target.edge().has("mesh")
            ? calls.stream().mapToInt(Call::clientAttempts).max().orElseThrow()
            : all;
    if (own < all) {
      edges.add(
          target.name(),
          new MappingBuilder(),
          "guess: the retries within one client span are those of the mesh");
    }
    if (own > 1) {
      edges.add(
          target.name(),
          new MappingBuilder()
              .put("retries", Tree.mapping("attempts", Tree.number(Math.min(own, MAX_ATTEMPTS))))
              .putText("attemptTimeout", timeout(calls).filter(time -> own == all)),
          "guess: the traces show retries; their backoff is the default");
    }
  }

  private static Optional<String> timeout(List<Call> calls) {
    return calls.stream()
        .flatMap(call -> call.timeout().stream())
        .max(Comparator.naturalOrder())
        .map(time -> SpanSelfTimeSplitter.format(time.toNanos()));
  }

  private static Item step(List<Call> calls, Function<Call, CallTarget> targets) {
    Call first = calls.getFirst();
    List<Tree> parts = calls.stream().map(each -> call(each, targets.apply(each))).toList();
    return new Item(
        calls.size() > 1 || (first.isConcurrent() && first.times() > 1)
            ? Tree.mapping("parallel", Tree.list(parts))
            : parts.getFirst(),
        calls.stream().anyMatch(call -> call.isOptional() || call.timeout().isPresent())
            ? "guess: from the calls that failed"
            : "");
  }

  private static Tree call(Call call, CallTarget callee) {
    String target = callee.name() + "/" + call.endpoint();
    if (call.times() == 1
        && call.probability() >= 1
        && !call.isOptional()
        && call.timeout().isEmpty()) {
      return Tree.text(target);
    }
    MappingBuilder settings = new MappingBuilder().put("call", target);
    if (call.times() > 1) {
      settings.put("times", call.times());
    }
    if (call.probability() < 1) {
      settings.put("probability", ImportedScenarioFormatter.share(call.probability()));
    }
    if (call.isOptional()) {
      settings.put("optional", true);
    }
    return settings
        .putText("timeout", timeout(List.of(call)).filter(time -> call.attempts() == 1))
        .build();
  }
}
