package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.accounting.Disposition;
import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.accounting.ItemKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects of the manifests. One is imported if any translation uses it, and else left out. */
final class ManifestObjects {

  static final String STRIMZI_ADVICE =
      "Strimzi's resources belong in a scenario with protocol: kafka, as system.config.broker: FILE";

  /** Annotations of a Service or an Ingress that change routing, timeouts or retries. */
  private static final Pattern ROUTING =
      Pattern.compile(
          "topology-|ingress\\.|load-balancer|backend-config|^(nginx\\.org|haproxy\\.org|konghq\\.com|projectcontour\\.io)/");

  private final Map<KubernetesManifest, InputLedger.Item> items = new LinkedHashMap<>();
  private final Map<String, List<KubernetesManifest>> byKind;
  private final Set<KubernetesManifest> used = new HashSet<>();
  private final Map<KubernetesManifest, Disposition> reasons = new HashMap<>();

  ManifestObjects(List<KubernetesManifest> objects, InputLedger ledger) {
    objects.forEach(object ->
        items.put(object, ledger.add(ItemKind.OBJECT, object.toString(), object.root().place())));
    byKind = objects.stream().collect(Collectors.groupingBy(KubernetesManifest::kind));
  }

  List<KubernetesManifest> all() {
    return List.copyOf(items.keySet());
  }

  boolean isUsed(KubernetesManifest object) {
    return used.contains(object);
  }

  /** Returns the workloads in the order of the input, without those that a controller created. */
  List<KubernetesManifest> workloads() {
    return items.keySet().stream().filter(KubernetesManifest::isWorkload).toList();
  }

  List<KubernetesManifest> ofKind(String... kinds) {
    return Stream.of(kinds).flatMap(kind -> byKind.getOrDefault(kind, List.of()).stream()).toList();
  }

  /** Marks an object as imported, and returns whether this is its first use. */
  boolean use(KubernetesManifest object) {
    return used.add(object);
  }

  /** Gives the reason for an object, in case nothing uses it. */
  void explain(KubernetesManifest object, String reason) {
    explain(object, new Disposition.LeftOut(reason));
  }

  void explain(KubernetesManifest object, Disposition unlessUsed) {
    reasons.putIfAbsent(object, unlessUsed);
  }

  /** Gives each object its disposition, and returns the unused parts of the imported ones. */
  List<String> settle() {
    List<String> ignored = new ArrayList<>();
    items.forEach((object, item) -> {
      if (!used.contains(object)) {
        item.settle(reasons.getOrDefault(object, usualDisposition(object)));
        return;
      }
      item.imported();
      if (!object.isWorkload() && !object.kind().equals("Namespace")) {
        object.spec().ignored().forEach(path -> ignored.add(object + ": " + path));
        object.annotations().keySet().stream()
            .filter(ROUTING.asPredicate())
            .filter(key -> !key.matches("nginx.ingress.kubernetes.io/canary(-weight(-total)?)?"))
            .forEach(key -> ignored.add(object + ": the annotation " + key));
      }
    });
    return ignored;
  }

  private static Disposition usualDisposition(KubernetesManifest object) {
    if (object.isDerived()) {
      return new Disposition.LeftOut("the cluster created it");
    }
    if (object.isOfStrimzi()) {
      return new Disposition.NotSimulated(STRIMZI_ADVICE);
    }
    return switch (object.kind()) {
      case "Namespace",
          "ServiceAccount",
          "Role",
          "RoleBinding",
          "ClusterRole",
          "ClusterRoleBinding",
          "CustomResourceDefinition",
          "Lease",
          "ServiceMonitor",
          "PodMonitor",
          "Certificate",
          "Issuer",
          "ClusterIssuer",
          "PodSecurityPolicy",
          "Event" ->
          new Disposition.LeftOut("it has no effect on timing, placement or failures");
      case "Secret" -> new Disposition.LeftOut("Secrets are not read");
      case "ConfigMap" -> new Disposition.LeftOut("no imported workload reads it");
      case "Service", "PodDisruptionBudget" ->
          new Disposition.LeftOut("it selects no pod of an imported workload");
      case "HorizontalPodAutoscaler" -> new Disposition.LeftOut("it scales no imported workload");
      case "DaemonSet" -> new Disposition.NotSimulated("a pod on every host is not simulated");
      case "Job", "CronJob", "Pod" ->
          new Disposition.NotSimulated(
              "pods without a Deployment or StatefulSet are not simulated");
      case "Gateway", "GatewayClass", "IngressClass" ->
          new Disposition.LeftOut("the clients of the workload act as the ingress proxies");
      default -> new Disposition.NotSimulated("this kind is not simulated");
    };
  }
}
