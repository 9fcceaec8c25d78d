package dev.faultline.cli.importer;

import dev.faultline.protocols.services.config.ServicesConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Joins workloads with the Services, autoscalers and disruption budgets that refer to them. */
final class KubernetesImport {

  static final Set<String> IMPORTED =
      Set.of(
          "Deployment", "StatefulSet", "Service", "HorizontalPodAutoscaler", "PodDisruptionBudget");

  /** Kinds without an effect on timing, placement or failures, and kinds that a cluster derives. */
  private static final Set<String> IRRELEVANT =
      Set.of(
          "ConfigMap",
          "Secret",
          "Namespace",
          "ServiceAccount",
          "Role",
          "RoleBinding",
          "ClusterRole",
          "ClusterRoleBinding",
          "CustomResourceDefinition",
          "Endpoints",
          "EndpointSlice",
          "Event");

  private final List<Manifest> objects;
  private final Map<Manifest, ServiceDraft> workloads = new LinkedHashMap<>();
  private final Map<Manifest, List<ServiceDraft>> backends = new LinkedHashMap<>();
  private final Set<Manifest> used = new LinkedHashSet<>();

  KubernetesImport(List<Manifest> objects) {
    this.objects = objects;
  }

  /**
   * Returns a service for each workload, and adds the objects that it omits to {@code ignored}.
   *
   * @param guessesCalls whether the calls are taken from the manifests, for want of traces
   */
  List<ServiceDraft> services(ServiceNames names, boolean guessesCalls, List<String> ignored) {
    for (Manifest workload : ofKind("Deployment", "StatefulSet")) {
      if (workload.name().isEmpty() || workloads.size() == ServicesConfig.MAX_SERVICES) {
        throw workload
            .root()
            .invalid(
                workload.name().isEmpty()
                    ? "metadata.name: expected a name"
                    : "expected at most " + ServicesConfig.MAX_SERVICES + " workloads");
      }
      workloads.put(workload, translate(workload, names.claim(workload.name())));
    }
    ofKind("Service").forEach(this::connect);
    ofKind("Ingress").forEach(this::expose);
    List<Manifest> configMaps = ofKind("ConfigMap");
    workloads.forEach((workload, service) -> {
      Set<String> notes = new Addresses(workload, service, backends, configMaps).findCallees();
      if (guessesCalls) {
        notes.forEach(service::ignored);
      }
      workload.spec().ignored().forEach(service::ignored);
    });
    for (Manifest object : objects) {
      if (used.contains(object)) {
        object.spec().ignored().forEach(path -> ignored.add(object + ": " + path));
      } else if (!workloads.containsKey(object)
          && !IRRELEVANT.contains(object.kind())
          && !isReplica(object)) {
        ignored.add(object.toString());
      }
    }
    return List.copyOf(workloads.values());
  }

  private static boolean isReplica(Manifest object) {
    return Set.of("Pod", "ReplicaSet", "ControllerRevision").contains(object.kind())
        && object.root().get("metadata", "ownerReferences").isPresent();
  }

  private List<Manifest> ofKind(String... kinds) {
    return objects.stream().filter(object -> List.of(kinds).contains(object.kind())).toList();
  }

  private ServiceDraft translate(Manifest workload, String name) {
    ServiceDraft service = new ServiceDraft(name, workload.root().place());
    service.replicas = workload.spec().get("replicas").integer().orElse(1);
    new PodSettings(workload, service).translate();
    ReplicaSettings replicas = new ReplicaSettings(workload, service);
    replicas.strategy();
    ofKind("HorizontalPodAutoscaler").stream()
        .filter(replicas::isScaledBy)
        .findFirst()
        .filter(replicas::autoscaler)
        .ifPresent(used::add);
    ofKind("PodDisruptionBudget").stream()
        .filter(budget ->
            budget.isIn(workload.namespace())
                && workload.isSelectedBy(budget.spec().get("selector")))
        .findFirst()
        .filter(replicas::budget)
        .ifPresent(budget -> {
          if (!used.add(budget)) {
            service.guess(budget + " covers several workloads; here each has its own");
          }
        });
    Map<String, String> annotations =
        workload.spec().get("template", "metadata", "annotations").texts();
    if (Stream.of(annotations, workload.podLabels())
        .anyMatch(keys ->
            "true".equals(keys.get("sidecar.istio.io/inject"))
                || "enabled".equals(keys.get("linkerd.io/inject")))) {
      service.ignored("the proxy that a service mesh injects");
    }
    service.maxReplicas = Math.max(service.maxReplicas, service.replicas);
    service.lines.addFirst("replicas: " + service.replicas);
    service.lines.addFirst(
        ServiceDraft.comment(
            (name.equals(workload.name()) ? "from " : "renamed from ") + workload));
    return service;
  }

  private void connect(Manifest service) {
    Map<String, String> selector = service.spec().get("selector").texts();
    List<ServiceDraft> selected = new ArrayList<>();
    workloads.forEach((workload, draft) -> {
      if (!selector.isEmpty()
          && draft.replicas > 0
          && workload.isIn(service.namespace())
          && workload.podLabels().entrySet().containsAll(selector.entrySet())) {
        selected.add(draft);
        draft.hostNames.add(service.name());
        draft.isExposed |= service.spec().get("type").text().matches("LoadBalancer|NodePort");
        used.add(service);
      }
    });
    if (service.spec().get("clusterIP").text().equals("None")) {
      service.spec().get("clusterIP").ignore();
    }
    backends.put(service, selected);
  }

  private void expose(Manifest ingress) {
    List<Field> targets = new ArrayList<>(List.of(ingress.spec().get("defaultBackend")));
    for (Field rule : ingress.spec().get("rules").items()) {
      rule.get("http", "paths").items().forEach(path -> targets.add(path.get("backend")));
    }
    List<String> names =
        targets.stream().map(target -> target.get("service", "name").text()).toList();
    backends.forEach((service, selected) -> {
      if (names.contains(service.name()) && service.isIn(ingress.namespace())) {
        selected.forEach(draft -> draft.isExposed = true);
      }
    });
  }
}
