package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.MappingBuilder.Item;
import dev.faultline.family.services.importer.accounting.Disposition;
import dev.faultline.scenario.tree.EntryLayout.Style;
import dev.faultline.scenario.tree.Tree;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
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

  /** Why a caller does not call a target that it names; never iterated. */
  private final Map<Call, String> dropped = new HashMap<>();

  private record Call(ImportedServiceDraft caller, String target) {}

  private InferredCallWriter() {}

  static IngressTraffic write(List<ImportedServiceDraft> services, TrafficRouter router) {
    InferredCallWriter graph = new InferredCallWriter();
    services.stream()
        .filter(ImportedServiceDraft::servesUsers)
        .forEach(caller ->
            caller.addresses.forEach(
                address -> caller.calls.putIfAbsent(address.target().name(), address.target())));
    EntryPoints entryPoints = EntryPoints.of(services, router);
    entryPoints
        .targets()
        .forEach(entry -> entry.backends().forEach(backend -> backend.isEntry = true));
    Map<CallTarget, Double> entries = shares(entryPoints.targets());
    // Starting at the entries makes the calls that point back towards them the ones to drop.
    Stream.concat(services.stream().filter(service -> service.isEntry), services.stream())
        .forEach(graph::visit);
    Map<ImportedServiceDraft, Double> visits = graph.visits(entries);
    visits.keySet().forEach(service -> service.isReached = true);
    Map<String, Double> routes = new LinkedHashMap<>();
    EdgeWriter edges = new EdgeWriter();
    entries.forEach((entry, share) -> {
      routes.merge(entry.name() + "/default", share, Double::sum);
      edges.add(entry);
      router.use(entry);
    });
    for (ImportedServiceDraft service : services) {
      endpoints(service, router);
      service.addresses.forEach(
          address -> address.item().settle(graph.disposition(service, address.target())));
    }
    boolean isWeighted =
        entryPoints.targets().stream().anyMatch(entry -> !entry.weights().isEmpty());
    return new IngressTraffic(
        routes,
        isWeighted
            ? "the weights of each rule; guess: equal shares for the rules, if there are several"
            : "guess: equal shares for the services that " + entryPoints.criterion(),
        rate(visits),
        "guess: a light load",
        edges,
        new MappingBuilder());
  }

  /** Rules with the same target share one part of the requests; weights divide such a part. */
  private static Map<CallTarget, Double> shares(List<CallTarget> targets) {
    Map<String, Long> rules =
        targets.stream().collect(Collectors.groupingBy(CallTarget::name, Collectors.counting()));
    Map<CallTarget, Double> shares = new LinkedHashMap<>();
    for (CallTarget target : targets) {
      double part = 1.0 / rules.size() / rules.getOrDefault(target.name(), 1L);
      if (target.weights().isEmpty()) {
        shares.merge(target, part, Double::sum);
      } else {
        target
            .shares()
            .forEach(
                (backend, share) -> shares.merge(target.to(backend), part * share, Double::sum));
      }
    }
    return shares;
  }

  private Disposition disposition(ImportedServiceDraft caller, CallTarget target) {
    if (caller.role == WorkloadRole.LOAD_GENERATOR) {
      return target.backends().stream().anyMatch(backend -> backend.isEntry)
          ? new Disposition.Imported()
          : new Disposition.LeftOut("the requests of a load generator are not simulated");
    }
    if (!caller.isReached) {
      return new Disposition.LeftOut("no request reaches " + caller.name);
    }
    String reason = dropped.get(new Call(caller, target.name()));
    return reason == null
        ? new Disposition.Imported()
        : new Disposition.NotSimulated("a call to " + target.name() + " would " + reason);
  }

  private void visit(ImportedServiceDraft service) {
    if (!visited.add(service)) {
      return;
    }
    int total = 0;
    for (CallTarget target : List.copyOf(service.calls.values())) {
      boolean isFirstCaller = !visited.containsAll(target.backends());
      target.backends().forEach(this::visit);
      boolean isCyclic = !calls.keySet().containsAll(target.backends());
      int below =
          target.backends().stream()
              .mapToInt(backend -> calls.getOrDefault(backend, 0))
              .max()
              .orElseThrow();
      if (!isCyclic && (isFirstCaller || total + below < MAX_CALLS_PER_REQUEST)) {
        total += 1 + below;
      } else {
        dropped.put(
            new Call(service, target.name()),
            isCyclic
                ? "close a cycle"
                : "exceed " + MAX_CALLS_PER_REQUEST + " calls for one request");
        service.calls.remove(target.name());
      }
    }
    calls.put(service, total);
  }

  /** Endpoints that no request reaches are comments, because a run would warn of them. */
  private static void endpoints(ImportedServiceDraft service, TrafficRouter router) {
    if (service.role != WorkloadRole.APPLICATION) {
      service.guess("this service gets no requests, because " + service.role.reason);
      return;
    }
    EdgeWriter edges = new EdgeWriter();
    service.calls.values().forEach(edges::add);
    Map<String, String> sources = new HashMap<>();
    service.addresses.forEach(
        address -> sources.putIfAbsent(address.target().name(), address.source()));
    List<Item> steps =
        service.calls.keySet().stream()
            .map(target -> new Item(Tree.text(target), "guess: named in " + sources.get(target)))
            .toList();
    MappingBuilder endpoint =
        new MappingBuilder()
            .put("cpu", "1ms")
            .comment("guess: manifests give no times")
            .list("calls", Style.BLOCK, steps);
    MappingBuilder settings = service.isReached ? service.settings : new MappingBuilder();
    edges.writeTo(settings);
    settings.block("endpoints", new MappingBuilder().block("default", endpoint));
    if (service.isReached) {
      service.calls.values().forEach(router::use);
    } else {
      service.settings.commentLine("No route leads here, so this service gets no requests.");
      service.settings.commentOut(settings);
    }
  }

  /** Returns the mean number of calls that each service gets for one request. */
  private Map<ImportedServiceDraft, Double> visits(Map<CallTarget, Double> entries) {
    Map<ImportedServiceDraft, Double> visits = new LinkedHashMap<>();
    BiConsumer<CallTarget, Double> send =
        (target, count) ->
            target
                .shares()
                .forEach((backend, share) -> visits.merge(backend, count * share, Double::sum));
    entries.forEach(send);
    for (ImportedServiceDraft service : List.copyOf(calls.keySet()).reversed()) {
      Double own = visits.get(service);
      if (own != null) {
        service.calls.values().forEach(target -> send.accept(target, own));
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
