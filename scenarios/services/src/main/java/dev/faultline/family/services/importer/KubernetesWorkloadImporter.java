package dev.faultline.family.services.importer;

import dev.faultline.protocols.services.config.ServicesConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins workloads with the Services, autoscalers and disruption budgets that refer to them. */
final class KubernetesWorkloadImporter {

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
          "Lease",
          "EndpointSlice",
          "Event");

  /** Annotations of a Service or an Ingress that change routing, timeouts or retries. */
  private static final Pattern ROUTING =
      Pattern.compile("topology-|ingress\\.|load-balancer|backend-config");

  private final List<KubernetesManifest> objects;
  private final Map<String, List<KubernetesManifest>> byKind;
  private final Map<KubernetesManifest, ImportedServiceDraft> workloads = new LinkedHashMap<>();
  private final Map<KubernetesManifest, List<ImportedServiceDraft>> backends =
      new LinkedHashMap<>();
  private final Set<KubernetesManifest> used = new LinkedHashSet<>();

  KubernetesWorkloadImporter(List<KubernetesManifest> objects) {
    this.objects = objects;
    this.byKind = objects.stream().collect(Collectors.groupingBy(KubernetesManifest::kind));
  }

  /**
   * Returns a service for each workload, and adds the objects that it omits to {@code ignored}.
   *
   * @param guessesCalls whether the calls are taken from the manifests, for want of traces
   */
  List<ImportedServiceDraft> services(
      ServiceNameAllocator names, boolean guessesCalls, List<String> ignored) {
    for (KubernetesManifest workload : objects) {
      if (!workload.kind().matches("Deployment|StatefulSet")) {
        continue;
      }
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
    Stream.of("Ingress", "HTTPRoute", "GRPCRoute")
        .flatMap(kind -> ofKind(kind).stream())
        .forEach(this::expose);
    ServiceAddressFinder addresses = new ServiceAddressFinder(backends, ofKind("ConfigMap"));
    workloads.forEach((workload, service) -> {
      Set<String> notes = addresses.findCallees(workload, service);
      if (guessesCalls) {
        notes.forEach(service::ignored);
      }
      workload.spec().ignored().forEach(service::ignored);
    });
    for (KubernetesManifest object : objects) {
      if (used.contains(object)) {
        object.spec().ignored().forEach(path -> ignored.add(object + ": " + path));
        object.annotations().keySet().stream()
            .filter(ROUTING.asPredicate())
            .forEach(key -> ignored.add(object + ": the annotation " + key));
      } else if (!workloads.containsKey(object)
          && !IRRELEVANT.contains(object.kind())
          && !isDerived(object)) {
        ignored.add(object.toString());
      }
    }
    return List.copyOf(workloads.values());
  }

  /** Returns whether the cluster itself has created an object. */
  private static boolean isDerived(KubernetesManifest object) {
    return object.toString().equals("Service default/kubernetes")
        || (Set.of("Pod", "ReplicaSet", "ControllerRevision").contains(object.kind())
            && object.root().get("metadata", "ownerReferences").isPresent());
  }

  private List<KubernetesManifest> ofKind(String kind) {
    return byKind.getOrDefault(kind, List.of());
  }

  private ImportedServiceDraft translate(KubernetesManifest workload, String name) {
    ImportedServiceDraft service = new ImportedServiceDraft(name, workload.root().place());
    service.replicas = workload.spec().get("replicas").integer().orElse(1);
    new PodTemplateTranslator(workload, service).translate();
    ReplicaSettingsTranslator replicas = new ReplicaSettingsTranslator(workload, service);
    replicas.strategy();
    ofKind("HorizontalPodAutoscaler").stream()
        .filter(replicas::isScaledBy)
        .findFirst()
        .ifPresent(autoscaler -> {
          replicas.autoscaler(autoscaler);
          used.add(autoscaler);
        });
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
    if (hasInjectedProxy(workload)) {
      service.ignored("the proxy that a service mesh injects");
    }
    service.maxReplicas = Math.max(service.maxReplicas, service.replicas);
    service.lines.addFirst("replicas: " + service.replicas);
    service.lines.addFirst(
        ImportedServiceDraft.comment(
            (name.equals(workload.name()) ? "from " : "renamed from ") + workload));
    return service;
  }

  /** The pod's own setting overrides that of its namespace. */
  private boolean hasInjectedProxy(KubernetesManifest workload) {
    List<Map<String, String>> settings =
        new ArrayList<>(List.of(workload.podLabels(), workload.podAnnotations()));
    for (KubernetesManifest namespace : ofKind("Namespace")) {
      if (workload.isIn(namespace.name())) {
        settings.add(namespace.root().get("metadata", "labels").texts());
        settings.add(namespace.annotations());
      }
    }
    return settings.stream()
        .flatMap(keys ->
            Stream.of(
                    "sidecar.istio.io/inject",
                    "istio-injection",
                    "istio.io/rev",
                    "linkerd.io/inject")
                .map(key -> keys.getOrDefault(key, "")))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .filter(value -> !value.matches("false|disabled"))
        .isPresent();
  }

  private void connect(KubernetesManifest service) {
    Map<String, String> selector = service.spec().get("selector").texts();
    List<ImportedServiceDraft> selected = new ArrayList<>();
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

  /** Marks the backends of an Ingress, or of a route of the Gateway API, as entries. */
  private void expose(KubernetesManifest route) {
    ManifestField spec = route.spec();
    List<ManifestField> targets = new ArrayList<>(List.of(spec.get("defaultBackend", "service")));
    for (ManifestField rule : spec.get("rules").items()) {
      for (ManifestField path : rule.get("http", "paths").items()) {
        targets.add(path.get("backend", "service"));
        path.use();
      }
      targets.addAll(rule.get("backendRefs").items());
      Stream.of("host", "matches").forEach(key -> rule.get(key).use());
    }
    Stream.of("ingressClassName", "tls", "parentRefs", "hostnames")
        .forEach(key -> spec.get(key).use());
    for (ManifestField target : targets) {
      target.use();
      String name = target.get("name").text();
      String namespace = target.get("namespace").as(text -> text).orElse(route.namespace());
      backends.forEach((service, selected) -> {
        if (service.name().equals(name) && service.isIn(namespace) && !selected.isEmpty()) {
          selected.forEach(draft -> draft.isExposed = true);
          used.add(route);
        }
      });
    }
  }
}
