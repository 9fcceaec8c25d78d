package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.SUSPICIOUS_INPUT;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.family.services.importer.RouteReader.Route;
import dev.faultline.family.services.importer.RouteRule.Destination;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides where the calls to a Service and the requests from outside go, and with which settings.
 */
final class TrafficRouter {

  /** The largest weight of a route in a scenario. */
  private static final long MAX_WEIGHT = 1_000_000;

  private static final String UNCALLED = "no call is known";

  private final ManifestObjects objects;
  private final ServiceDirectory directory;
  private final DestinationRules destinationRules;
  private final ServiceNameAllocator names;
  private final Set<Diagnostic> warnings = new LinkedHashSet<>();
  private final List<CallTarget> entries = new ArrayList<>();
  private final Map<String, CallTarget> routes = new LinkedHashMap<>();
  private final Set<String> calledRoutes = new LinkedHashSet<>();
  private boolean hasIngressProxy;

  /** These three are never iterated. */
  private final Map<KubernetesManifest, RouteRule> meshRules = new HashMap<>();

  private final Map<Caller, Optional<CallTarget>> targets = new HashMap<>();
  private final Map<Split, String> routeNames = new HashMap<>();

  private record Caller(KubernetesManifest service, String port, boolean hasSidecar) {}

  private record Split(List<ImportedServiceDraft> backends, List<Long> weights) {}

  /** The workloads of one destination of a rule. */
  private record Backend(
      KubernetesManifest service,
      String subset,
      List<ImportedServiceDraft> workloads,
      ServiceProtocol protocol,
      long weight) {
    static Backend of(
        KubernetesManifest service,
        String port,
        String subset,
        List<ImportedServiceDraft> selected,
        long weight) {
      Optional<ServicePort> called = ServicePort.called(service, port);
      List<ImportedServiceDraft> workloads =
          called.map(found -> found.servers(selected)).orElse(selected);
      return new Backend(service, subset, workloads, ServiceProtocol.of(called, workloads), weight);
    }
  }

  TrafficRouter(ManifestObjects objects, ServiceDirectory directory, ServiceNameAllocator names) {
    this.objects = objects;
    this.directory = directory;
    this.destinationRules = new DestinationRules(objects, directory);
    this.names = names;
    List<Route> all = RouteReader.read(objects);
    all.forEach(this::addToMesh);
    // Named after their Services, and written even if no call is known, for users to complete.
    objects
        .ofKind("Service")
        .forEach(service -> target(service, "", meshRules.containsKey(service)));
    addToIngress(all);
    hasIngressProxy = !entries.isEmpty();
    for (KubernetesManifest service : objects.ofKind("Service")) {
      if (service.spec().get("type").text().matches("LoadBalancer|NodePort")
          && directory.selected(service).stream().noneMatch(workload -> workload.isExposed)) {
        target(Backend.of(service, "", "", directory.selected(service), 1), false)
            .ifPresent(this::expose);
      }
    }
    all.forEach(
        route -> objects.explain(route.object(), "no request of the scenario takes this route"));
  }

  private void addToMesh(Route route) {
    List<KubernetesManifest> services =
        route.meshHosts().stream()
            .flatMap(host -> directory.find(host, route.object().namespace()).stream())
            .toList();
    if (services.isEmpty() && !route.isAtIngress()) {
      objects.explain(route.object(), "none of its hosts is a Service of these manifests");
    }
    for (KubernetesManifest service : services) {
      RouteRule earlier = meshRules.get(service);
      if (earlier == null) {
        RouteRule.broadest(route.rules()).ifPresent(rule -> meshRules.put(service, rule));
      } else if (!earlier.object().equals(route.object())) {
        objects.explain(route.object(), earlier.object() + " routes the same host");
      }
    }
  }

  /** An edge has the settings of its first entry, so the broadest rules come first. */
  private void addToIngress(List<Route> all) {
    List<RouteRule> rules =
        all.stream()
            .filter(Route::isAtIngress)
            .flatMap(route -> RouteRule.ordinary(route.rules()).stream())
            .sorted(Comparator.comparing(RouteRule::match))
            .toList();
    Map<String, RouteRule> byEdge = new HashMap<>();
    for (RouteRule rule : rules) {
      boolean isIstio = rule.object().kind().equals("VirtualService");
      target(rule, "", isIstio, rule.object().name())
          .ifPresent(target -> {
            expose(target);
            List<String> edges =
                target.weights().isEmpty()
                    ? List.of(target.name())
                    : target.backends().stream().map(backend -> backend.name).toList();
            edges.forEach(edge -> rule.yieldTo(byEdge.computeIfAbsent(edge, absent -> rule)));
          });
    }
  }

  private void expose(CallTarget target) {
    entries.add(target);
    target.backends().forEach(backend -> backend.isExposed = true);
  }

  /** Returns where requests from outside the cluster go, once for each rule or Service. */
  List<CallTarget> entries() {
    return entries;
  }

  /** Returns whether an ingress proxy watches the endpoints, and not only kube-proxy. */
  boolean hasIngressProxy() {
    return hasIngressProxy;
  }

  List<Diagnostic> warnings() {
    return List.copyOf(warnings);
  }

  ServiceDirectory directory() {
    return directory;
  }

  /**
   * Returns what a call to a Service reaches. A VirtualService acts in the caller's sidecar.
   *
   * @param port empty if it is unknown
   */
  Optional<CallTarget> target(KubernetesManifest service, String port, boolean hasSidecar) {
    return targets.computeIfAbsent(
        new Caller(service, port, hasSidecar),
        absent ->
            Optional.ofNullable(meshRules.get(service))
                .filter(rule -> hasSidecar || !rule.object().kind().equals("VirtualService"))
                .flatMap(rule -> target(rule, port, hasSidecar, service.name()))
                .or(() ->
                    target(
                        Backend.of(service, port, "", directory.selected(service), 1),
                        hasSidecar)));
  }

  private Optional<CallTarget> target(Backend backend, boolean hasSidecar) {
    return Optional.of(backend)
        .filter(only -> !only.workloads().isEmpty())
        .map(only -> target(List.of(only), Optional.empty(), hasSidecar, only.service().name()));
  }

  private Optional<CallTarget> target(
      RouteRule rule, String port, boolean hasSidecar, String name) {
    List<Destination> destinations =
        rule.destinations().stream().filter(each -> each.weight() > 0).toList();
    List<Backend> backends = new ArrayList<>();
    for (Destination destination : destinations) {
      backend(destination, port)
          .ifPresentOrElse(backends::add, () -> warnOfMissingPods(destination));
    }
    if (backends.isEmpty()) {
      objects.explain(rule.object(), "none of its backends is an imported workload");
      return Optional.empty();
    }
    return Optional.of(target(backends, Optional.of(rule), hasSidecar, name));
  }

  private Optional<Backend> backend(Destination destination, String calledPort) {
    String port = destination.port().isEmpty() ? calledPort : destination.port();
    return directory
        .find(destination.host(), destination.namespace())
        .map(directory::resolved)
        .flatMap(service ->
            (destination.subset().isEmpty()
                    ? Optional.of(Map.<String, String>of())
                    : destinationRules.labels(service, destination.subset()))
                .map(labels ->
                    Backend.of(
                        service,
                        port,
                        destination.subset(),
                        directory.selected(service, labels),
                        destination.weight())))
        .filter(backend -> !backend.workloads().isEmpty());
  }

  private void warnOfMissingPods(Destination destination) {
    warnings.add(
        SUSPICIOUS_INPUT.of(
            destination.field().place()
                + ": "
                + destination.object()
                + " sends requests to "
                + (destination.subset().isEmpty()
                    ? ""
                    : "the subset " + destination.subset() + " of ")
                + destination.host()
                + ", for which these manifests have no pods"
                + (destination.subset().isEmpty() ? "" : " or no DestinationRule")
                + "; this backend is left out"));
  }

  private CallTarget target(
      List<Backend> backends, Optional<RouteRule> rule, boolean hasSidecar, String name) {
    Split split = split(backends);
    List<KubernetesManifest> sources = new ArrayList<>();
    rule.ifPresent(
        given -> given.destinations().forEach(destination -> sources.add(destination.object())));
    if (hasSidecar) {
      // Of a rule for a TCP port, only the subsets are used.
      backends.stream()
          .filter(
              backend -> backend.protocol() != ServiceProtocol.TCP || !backend.subset().isEmpty())
          .forEach(backend -> destinationRules.of(backend.service()).ifPresent(sources::add));
    }
    CallTarget target =
        new CallTarget(
            split.backends().size() == 1
                ? split.backends().getFirst().name
                : routeNames.computeIfAbsent(split, absent -> names.claim(name)),
            split.backends(),
            split.weights(),
            edge(backends, rule, hasSidecar),
            sources.stream().distinct().toList());
    if (target.isRoute()) {
      routes.putIfAbsent(target.name(), target);
    }
    return target;
  }

  /** A destination of several workloads divides its weight among them by their replicas. */
  private static Split split(List<Backend> backends) {
    if (backends.size() == 1) {
      return new Split(backends.getFirst().workloads(), List.of());
    }
    Map<ImportedServiceDraft, Double> weights = new LinkedHashMap<>();
    for (Backend backend : backends) {
      double pods = backend.workloads().stream().mapToDouble(workload -> workload.replicas).sum();
      backend
          .workloads()
          .forEach(workload ->
              weights.merge(workload, backend.weight() * (workload.replicas / pods), Double::sum));
    }
    double total = weights.values().stream().mapToDouble(Double::doubleValue).sum();
    boolean isExact =
        total <= MAX_WEIGHT && weights.values().stream().allMatch(weight -> weight % 1 == 0);
    double scale = isExact ? 1 : MAX_WEIGHT / total;
    return new Split(
        List.copyOf(weights.keySet()),
        weights.values().stream().map(weight -> Math.max(1, Math.round(weight * scale))).toList());
  }

  /** An edge has one policy, so that of the backend with the most requests applies to all. */
  private MappingBuilder edge(
      List<Backend> backends, Optional<RouteRule> rule, boolean hasSidecar) {
    Backend main =
        backends.stream()
            .reduce((one, other) -> other.weight() > one.weight() ? other : one)
            .orElseThrow();
    ServiceProtocol protocol = main.protocol();
    Optional<String> timeout = rule.flatMap(RouteRule::timeout).map(Durations::format);
    // The application waits as long as its sidecar, and not only for its default timeout.
    MappingBuilder edge = new MappingBuilder().putText("timeout", timeout);
    if (protocol == ServiceProtocol.HTTP2) {
      edge.put("http2", true);
    }
    if (hasSidecar && protocol != ServiceProtocol.TCP) {
      MappingBuilder mesh =
          destinationRules.mesh(main.service(), main.subset()).putText("timeout", timeout);
      rule.ifPresent(given -> mesh.putUnlessEmpty("retries", given.retries()));
      edge.put("mesh", mesh.isEmpty() ? Tree.truth(true) : mesh.build());
      destinationRules
          .outlierDetection(main.service(), main.subset())
          .ifPresent(detection -> edge.put("outlierDetection", detection));
    }
    return edge;
  }

  /** Records that requests of the scenario go to a target, which imports its routes and rules. */
  void use(CallTarget target) {
    target.sources().forEach(objects::use);
    if (target.isRoute()) {
      calledRoutes.add(target.name());
    }
  }

  /** Adds the section {@code routes}. Those without calls are comments, which a run ignores. */
  void writeRoutesTo(MappingBuilder config) {
    MappingBuilder section = new MappingBuilder();
    routes.forEach((name, route) -> {
      if (calledRoutes.contains(name)) {
        section.put(name, route.definition());
      } else if (calledRoutes.isEmpty()) {
        section.put(name, route.definition()).comment(UNCALLED);
      } else {
        section.commentOut(new MappingBuilder().put(name, route.definition()).comment(UNCALLED));
      }
    });
    if (!calledRoutes.isEmpty()) {
      config.block("routes", section);
    } else if (!routes.isEmpty()) {
      config.commentOut(new MappingBuilder().block("routes", section));
    }
  }
}
