package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.ObservedCallGraph;
import dev.faultline.family.services.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.scenario.tree.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Finds the workloads behind the services that traces name. */
final class TracedServiceMatcher {

  /** The ways in which a traced name fits a workload, the most certain first. */
  private static final List<BiPredicate<String, ImportedServiceDraft>> RULES =
      List.of(
          (traced, service) -> service.tracedNames.contains(traced),
          (traced, service) -> service.name.equals(traced),
          (traced, service) -> service.hostNames.contains(traced),
          (traced, service) -> stem(service.name).equals(stem(traced)),
          // Istio appends the namespace, and Helm prepends the release.
          (traced, service) -> service.hostNames.contains(withoutNamespace(traced)),
          (traced, service) -> withoutNamespace(traced).equals(service.labels.get("app")),
          (traced, service) -> service.name.endsWith("-" + traced));

  private final Set<String> tracedServices;
  private final List<ImportedServiceDraft> services;
  private final TrafficRouter router;
  private final Map<String, ImportedServiceDraft> byTracedName = new LinkedHashMap<>();

  /** Adds the services that only the traces have to {@code services}. */
  TracedServiceMatcher(
      ObservedCallGraph graph,
      Place file,
      List<ImportedServiceDraft> services,
      ServiceNameAllocator names,
      TrafficRouter router) {
    this.tracedServices = graph.services().keySet();
    this.services = services;
    this.router = router;
    RULES.forEach(this::match);
    matchDatabases(graph);
    boolean hasManifests = !services.isEmpty();
    for (String traced : tracedServices) {
      if (!byTracedName.containsKey(traced)) {
        ImportedServiceDraft service = undescribed(traced, names.claim(traced), file);
        byTracedName.put(traced, service);
        if (hasManifests) {
          service.warning(
              ImportDiagnostics.TRACE_MISMATCH,
              file,
              traced + " matches no workload of the manifests, so it is added with 2 replicas");
        }
      }
    }
  }

  static boolean matches(String traced, ImportedServiceDraft service) {
    return RULES.stream().anyMatch(rule -> rule.test(traced, service));
  }

  /** Tracers name a database after its schema or data source, which no workload is named after. */
  private void matchDatabases(ObservedCallGraph graph) {
    graph
        .services()
        .forEach((traced, endpoints) -> {
          if (!byTracedName.containsKey(traced)
              && endpoints.values().stream().anyMatch(Endpoint::isDatabase)) {
            List<ImportedServiceDraft> configured =
                graph.callers(traced).stream()
                    .flatMap(caller -> Stream.ofNullable(byTracedName.get(caller)))
                    .flatMap(caller -> caller.addresses.stream())
                    .map(ConfiguredAddress::callee)
                    .filter(callee -> callee.isDatabase() && !byTracedName.containsValue(callee))
                    .distinct()
                    .toList();
            if (configured.size() == 1) {
              byTracedName.put(traced, configured.getFirst());
            }
          }
        });
  }

  private ImportedServiceDraft undescribed(String traced, String name, Place file) {
    ImportedServiceDraft service = new ImportedServiceDraft(name, file);
    service.replicas = 2;
    service.maxReplicas = 2;
    service.settings.put("replicas", 2).comment("guess: no manifest describes " + traced);
    services.add(service);
    return service;
  }

  private void match(BiPredicate<String, ImportedServiceDraft> isSame) {
    List<ImportedServiceDraft> free = new ArrayList<>(services);
    free.removeIf(service -> service.replicas == 0 || byTracedName.containsValue(service));
    for (String traced : tracedServices) {
      Optional<ImportedServiceDraft> same =
          free.stream().filter(service -> isSame.test(traced, service)).findFirst();
      if (same.isPresent() && byTracedName.putIfAbsent(traced, same.get()) == null) {
        free.remove(same.get());
      }
    }
  }

  private static String stem(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]|(service|svc)$", "");
  }

  private static String withoutNamespace(String traced) {
    return traced.replaceFirst("\\.[^.]*$", "");
  }

  ImportedServiceDraft workload(String traced) {
    return Objects.requireNonNull(byTracedName.get(traced));
  }

  /** Returns whether the Service of a traced service selects several workloads. */
  boolean hasSeveralWorkloads(String traced) {
    ServiceDirectory directory = router.directory();
    return directory
        .serviceOf(workload(traced), withoutNamespace(traced))
        .filter(service -> directory.selected(service).size() > 1)
        .isPresent();
  }

  /** Returns what a call to a traced service reaches: its workload, or all those of its Service. */
  CallTarget target(String traced, ImportedServiceDraft caller) {
    CallTarget usual = target(traced, caller.hasSidecar);
    // Only an address tells which port is called.
    return caller.addresses.stream()
        .map(ConfiguredAddress::target)
        .filter(target -> target.name().equals(usual.name()))
        .findFirst()
        .orElse(usual);
  }

  private CallTarget target(String traced, boolean hasSidecar) {
    ImportedServiceDraft workload = workload(traced);
    return router
        .directory()
        .serviceOf(workload, withoutNamespace(traced))
        .flatMap(service -> router.target(service, port(service, workload), hasSidecar))
        .map(target -> narrowed(target, workload))
        .orElseGet(() -> CallTarget.of(workload));
  }

  private static String port(KubernetesManifest service, ImportedServiceDraft workload) {
    return ServicePort.ordinary(service).stream()
        .filter(port -> port.isServedBy(workload))
        .findFirst()
        .map(ServicePort::number)
        .orElse("");
  }

  /** Returns what a request from outside reaches. */
  CallTarget entry(String traced) {
    CallTarget inner = target(traced, false);
    return router.entries().stream()
        .filter(entry -> entry.backends().stream().anyMatch(inner.backends()::contains))
        .findFirst()
        .map(entry -> narrowed(entry, workload(traced)))
        .orElse(inner);
  }

  /** If the backends have names of their own in the traces, those already show the split. */
  private CallTarget narrowed(CallTarget target, ImportedServiceDraft workload) {
    boolean isTracedApart =
        target.backends().stream()
            .anyMatch(backend -> !backend.equals(workload) && byTracedName.containsValue(backend));
    return isTracedApart ? target.to(workload) : target;
  }
}
