package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.balancer.system.PolicyRegistry;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.IngressSpec;
import dev.faultline.protocols.services.config.MeshSettings;
import dev.faultline.protocols.services.config.MonitoringSpec;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.config.ServicesConfig;
import dev.faultline.protocols.services.config.Slo;
import dev.faultline.protocols.services.plan.ServiceReferenceResolver.Callee;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds the {@link ResolvedCallGraph} of settings that a {@link CallGraphValidator} has accepted.
 */
final class CallGraphResolver {

  private final ServicesConfig config;
  private final ServiceReferenceResolver declared;
  private final PolicyRegistry policies = new PolicyRegistry(List.of());
  private final List<String> order = new ArrayList<>();
  private final Map<String, Integer> indexes = new HashMap<>();
  private final List<CallGraph.Edge> edges = new ArrayList<>();

  CallGraphResolver(ServicesConfig config, ServiceReferenceResolver declared) {
    this.config = config;
    this.declared = declared;
  }

  ResolvedCallGraph plan() {
    SequencedMap<Callee, Double> routes = declared.routes(config.ingress());
    NavigableSet<String> entries = ServiceReferenceResolver.servicesOf(routes.keySet().stream());
    Set<String> visited = new HashSet<>();
    Stream.of(
            declared.uncalledServices().stream().filter(name -> !entries.contains(name)),
            entries.reversed().stream(),
            config.services().keySet().stream())
        .flatMap(names -> names)
        .toList()
        .forEach(service -> addAfterCallees(service, visited));
    Collections.reverse(order);
    order.forEach(service -> indexes.put(service, indexes.size()));
    CallResolver ingress =
        addEdges(
            CallGraph.INGRESS,
            ServiceReferenceResolver.namesOf(routes.keySet().stream()),
            config.ingress().edges());
    List<ResolvedCall> calls = new ArrayList<>();
    routes.forEach((endpoint, share) -> calls.add(ingress.route(endpoint, share)));
    List<ResolvedService> services = order.stream().map(this::service).toList();
    return new ResolvedCallGraph(
        config,
        new CallGraph(order, edges),
        services,
        ingress.outgoing(),
        List.copyOf(calls),
        config.monitoring().map(CallGraphResolver::latencyBounds).orElse(List.of()));
  }

  /** Builds a postorder, whose reverse puts callers first unless services call each other. */
  private void addAfterCallees(String service, Set<String> visited) {
    if (visited.add(service)) {
      declared.calleesOf(service).reversed().forEach(callee -> addAfterCallees(callee, visited));
      order.add(service);
    }
  }

  private int indexOf(String service) {
    return Objects.requireNonNull(indexes.get(service));
  }

  private ResolvedService service(String name) {
    ServiceSpec spec = declared.service(name);
    CallResolver calls = addEdges(name, declared.namesCalledBy(name), spec.edges());
    return new ResolvedService(
        indexOf(name),
        NodeId.of(name),
        spec,
        declared.endpointsOf(name).stream().map(calls::endpoint).toList(),
        calls.outgoing());
  }

  /** Adds the edges of one caller to the graph, and returns the resolver of its calls. */
  private CallResolver addEdges(
      String caller, NavigableSet<String> names, SortedMap<String, CallEdgeSettings> given) {
    // A service that the caller reaches by several names still has one edge in the graph.
    Map<String, ResolvedCallEdge.Backend> byService = new HashMap<>();
    List<ResolvedCallEdge> outgoing = new ArrayList<>();
    for (String name : names) {
      CallEdgeSettings settings = given.getOrDefault(name, CallEdgeSettings.DEFAULT);
      List<ResolvedCallEdge.Backend> backends = new ArrayList<>();
      for (String service : declared.backendsOf(name, "routes")) {
        backends.add(byService.computeIfAbsent(service, callee -> addGraphEdge(caller, callee)));
      }
      if (declared.weightsOf(name).isEmpty()) {
        outgoing.add(edge(caller, name, backends, settings));
      } else {
        backends.forEach(backend -> outgoing.add(edge(caller, name, List.of(backend), settings)));
      }
    }
    return new CallResolver(declared, List.copyOf(outgoing));
  }

  private ResolvedCallEdge.Backend addGraphEdge(String caller, String callee) {
    edges.add(new CallGraph.Edge(caller, callee));
    return new ResolvedCallEdge.Backend(edges.size() - 1, indexOf(callee));
  }

  private ResolvedCallEdge edge(
      String caller,
      String name,
      List<ResolvedCallEdge.Backend> backends,
      CallEdgeSettings settings) {
    return new ResolvedCallEdge(
        caller,
        name,
        List.copyOf(backends),
        settings,
        settings.calls(),
        policies.named(settings.mesh().map(MeshSettings::policy).orElse(settings.policy())),
        isViaKubeProxy(caller, settings),
        backends.size() == 1
            && declared
                .service(order.get(backends.getFirst().service()))
                .strategy()
                .routesTraffic());
  }

  /** A caller that balances or ejects pods itself must know them, so it bypasses kube-proxy. */
  private boolean isViaKubeProxy(String caller, CallEdgeSettings settings) {
    return settings.mesh().isEmpty()
        && settings.outlierDetection().isEmpty()
        && (caller.equals(CallGraph.INGRESS)
            ? config.ingress().via() == IngressSpec.Via.KUBE_PROXY
            : settings.policy().equals(CallEdgeSettings.DEFAULT.policy()));
  }

  private static List<Duration> latencyBounds(MonitoringSpec monitoring) {
    NavigableSet<Duration> bounds = new TreeSet<>();
    monitoring.slo().flatMap(Slo::latency).ifPresent(bounds::add);
    monitoring.alerts().values().forEach(rule -> rule.slowerThan().ifPresent(bounds::add));
    return List.copyOf(bounds);
  }
}
