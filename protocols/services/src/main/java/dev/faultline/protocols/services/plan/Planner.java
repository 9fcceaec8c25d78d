package dev.faultline.protocols.services.plan;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.protocols.balancer.policy.BuiltInPolicy;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.protocols.balancer.system.PolicyRegistry;
import dev.faultline.protocols.services.config.CallSpec;
import dev.faultline.protocols.services.config.EdgeSettings;
import dev.faultline.protocols.services.config.EndpointRef;
import dev.faultline.protocols.services.config.EndpointSpec;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.config.Step;
import dev.faultline.protocols.services.plan.Declarations.Endpoint;
import dev.faultline.protocols.services.plan.EndpointPlan.StepPlan;
import dev.faultline.values.NodeId;
import dev.faultline.values.UnknownWordException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the {@link Plan} of some settings. */
final class Planner {

  /** Limits memory: each pod keeps state for each pod that it may call. */
  private static final long MAX_POD_PAIRS = 10_000_000;

  private final ServicesConfig config;
  private final Declarations declared;
  private final PolicyRegistry policies = new PolicyRegistry(List.of());
  private final List<String> order = new ArrayList<>();
  private final List<CallGraph.Edge> edges = new ArrayList<>();
  private final SortedMap<String, NavigableSet<String>> callees = new TreeMap<>();

  Planner(ServicesConfig config) {
    this.config = config;
    this.declared = new Declarations(config.services());
  }

  Plan plan() {
    RecursionCheck.run(declared);
    config.services().keySet().forEach(this::addCallees);
    requireDistinctFromPods();
    requireFewPairs();
    SequencedMap<Endpoint, Double> routes = routes();
    NavigableSet<String> entries = new TreeSet<>();
    routes.keySet().forEach(endpoint -> entries.add(endpoint.service()));
    Set<String> visited = new HashSet<>();
    Stream.concat(
            config.services().keySet().stream()
                .filter(name -> !entries.contains(name) && !isCalled(name)),
            entries.reversed().stream())
        .forEach(service -> addAfterCallers(service, visited));
    config.services().keySet().forEach(service -> addAfterCallers(service, visited));
    Caller ingress = new Caller(CallGraph.INGRESS, "ingress", entries, config.ingress().edges());
    List<CallPlan> calls = new ArrayList<>();
    routes.forEach((endpoint, share) -> calls.add(ingress.route(endpoint, share)));
    List<ServicePlan> services = order.stream().map(this::service).toList();
    return new Plan(
        config,
        new CallGraph(order, edges),
        services,
        ingress.outgoing,
        List.copyOf(calls),
        config.monitoring().map(this::latencyBounds).orElse(List.of()));
  }

  private void addCallees(String service) {
    declared.internalEndpoints(service);
    NavigableSet<String> called = new TreeSet<>();
    for (Endpoint endpoint : declared.endpointsOf(service)) {
      declared.references(endpoint).forEach(call -> called.add(call.callee().service()));
    }
    callees.put(service, called);
  }

  private NavigableSet<String> calleesOf(String service) {
    return Objects.requireNonNull(callees.get(service));
  }

  private boolean isCalled(String service) {
    return callees.entrySet().stream()
        .anyMatch(each -> !each.getKey().equals(service) && each.getValue().contains(service));
  }

  /** Builds a reverse postorder, which puts callers first unless services call each other. */
  private void addAfterCallers(String service, Set<String> visited) {
    if (visited.add(service)) {
      calleesOf(service).reversed().forEach(callee -> addAfterCallers(callee, visited));
      order.addFirst(service);
    }
  }

  private void requireDistinctFromPods() {
    for (String name : config.services().keySet()) {
      String stem = name.replaceFirst("-[1-9][0-9]*$", "");
      if (!stem.equals(name) && config.services().containsKey(stem)) {
        throw new IllegalArgumentException(
            "services." + name + ": a pod of " + stem + " has this name; choose another");
      }
    }
  }

  private void requireFewPairs() {
    long pairs = 0;
    for (String caller : callees.keySet()) {
      for (String callee : calleesOf(caller)) {
        pairs += (long) spec(caller).maxReplicas() * spec(callee).maxReplicas();
      }
    }
    if (pairs > MAX_POD_PAIRS) {
      throw new IllegalArgumentException(
          "services: expected at most "
              + MAX_POD_PAIRS
              + " pairs of a pod and a pod that it may call, got "
              + pairs);
    }
  }

  private ServiceSpec spec(String service) {
    return declared.service(service, "services");
  }

  private SequencedMap<Endpoint, Double> routes() {
    SequencedMap<Endpoint, Double> routes = new LinkedHashMap<>();
    config
        .ingress()
        .routes()
        .forEach((name, share) ->
            routes.merge(
                declared.resolve(EndpointRef.parse(name), "ingress.routes." + name),
                share.value(),
                Double::sum));
    if (routes.isEmpty()) {
      List<Endpoint> entries = defaultEntries();
      entries.forEach(endpoint -> routes.put(endpoint, 1.0 / entries.size()));
    }
    return routes;
  }

  private List<Endpoint> defaultEntries() {
    List<Endpoint> entries = new ArrayList<>();
    for (String service : config.services().keySet()) {
      if (!isCalled(service)) {
        List<Endpoint> all = declared.endpointsOf(service);
        List<Endpoint> internal = declared.internalEndpoints(service);
        List<Endpoint> external = all.stream().filter(each -> !internal.contains(each)).toList();
        entries.addAll(external.isEmpty() ? all : external);
      }
    }
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(
          "ingress.routes: every service is called by another; say which endpoints clients request");
    }
    return entries;
  }

  private ServicePlan service(String name) {
    Caller caller = new Caller(name, "services." + name, calleesOf(name), spec(name).edges());
    return new ServicePlan(
        order.indexOf(name),
        NodeId.of(name),
        spec(name),
        declared.endpointsOf(name).stream().map(caller::endpoint).toList(),
        caller.outgoing);
  }

  private List<Duration> latencyBounds(MonitoringSpec monitoring) {
    if (monitoring.slo().isEmpty() && monitoring.alerts().isEmpty()) {
      throw new IllegalArgumentException("monitoring: expected an slo, such as 99.9%, or alerts");
    }
    NavigableSet<Duration> bounds = new TreeSet<>();
    monitoring
        .slo()
        .ifPresent(slo -> {
          requireScope(slo.service(), "monitoring.slo.service");
          slo.latency().ifPresent(bounds::add);
        });
    monitoring
        .alerts()
        .forEach((name, rule) -> {
          requireScope(rule.service(), "monitoring.alerts." + name + ".service");
          rule.slowerThan().ifPresent(bounds::add);
        });
    return List.copyOf(bounds);
  }

  private void requireScope(String name, String path) {
    if (!name.equals(CallGraph.INGRESS)) {
      declared.service(name, path);
    }
  }

  /** Resolves the edges and calls of one service, or of the ingress. */
  private final class Caller {
    private final List<String> called;
    private final List<EdgePlan> outgoing;

    Caller(
        String name,
        String path,
        NavigableSet<String> called,
        SortedMap<String, EdgeSettings> given) {
      this.called = List.copyOf(called);
      for (String callee : given.keySet()) {
        if (!called.contains(callee)) {
          declared.service(callee, path + ".edges." + callee);
          throw new IllegalArgumentException(
              path + ".edges." + callee + ": " + name + " never calls " + callee);
        }
      }
      List<EdgePlan> plans = new ArrayList<>();
      for (String callee : called) {
        EdgeSettings settings = given.getOrDefault(callee, EdgeSettings.DEFAULT);
        plans.add(edge(callee, settings, path + ".edges." + callee));
        edges.add(new CallGraph.Edge(name, callee));
      }
      this.outgoing = List.copyOf(plans);
    }

    private EdgePlan edge(String callee, EdgeSettings settings, String path) {
      List<String> usable =
          BuiltInPolicy.all().stream()
              .filter(policy -> policy.feedback() == Feedback.NONE)
              .map(BuiltInPolicy::word)
              .toList();
      if (!usable.contains(settings.policy().word())) {
        throw new UnknownWordException(path + ".policy", settings.policy().word(), usable);
      }
      try {
        return new EdgePlan(
            edges.size(),
            order.indexOf(callee),
            settings,
            settings.calls(),
            policies.named(settings.policy()));
      } catch (IllegalArgumentException conflict) {
        throw new IllegalArgumentException(path + ": " + conflict.getMessage(), conflict);
      }
    }

    EndpointPlan endpoint(Endpoint endpoint) {
      EndpointSpec spec = declared.spec(endpoint);
      List<StepPlan> steps = new ArrayList<>();
      for (Step step : spec.calls()) {
        List<CallPlan> calls = new ArrayList<>();
        Declarations.callsOf(endpoint, steps.size(), step)
            .forEach((path, call) -> calls.add(call(call, path)));
        steps.add(new StepPlan(List.copyOf(calls), !step.parallel().isEmpty()));
      }
      return new EndpointPlan(
          endpoint.name(),
          spec.cpu().sampler(),
          spec.errors().value(),
          spec.waitTime().sampler(),
          List.copyOf(steps));
    }

    private CallPlan call(CallSpec call, String path) {
      Optional<CallPlan> fallback =
          call.fallback().map(other -> route(declared.resolve(other, path), 1));
      return resolved(declared.callee(call, path), call, call.probability().value(), fallback);
    }

    CallPlan route(Endpoint callee, double share) {
      return resolved(callee, CallSpec.DEFAULT, share, Optional.empty());
    }

    private CallPlan resolved(
        Endpoint callee, CallSpec call, double probability, Optional<CallPlan> fallback) {
      int edge = called.indexOf(callee.service());
      return new CallPlan(
          edge,
          spec(callee.service()).endpoints().headMap(callee.name()).size(),
          callee.toString(),
          call.times(),
          probability,
          call.optional(),
          fallback,
          call.timeout().orElse(outgoing.get(edge).settings().timeout()).toNanos());
    }
  }
}
