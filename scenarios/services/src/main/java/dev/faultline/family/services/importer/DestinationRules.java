package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Durations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Istio's DestinationRules: the subsets of a Service, and how sidecars balance over its pods. */
final class DestinationRules {

  private static final Map<String, String> POLICIES =
      Map.of(
          "ROUND_ROBIN",
          "round-robin",
          "RANDOM",
          "random",
          "LEAST_REQUEST",
          "p2c",
          "LEAST_CONN",
          "p2c");

  /** Never iterated. */
  private final Map<KubernetesManifest, KubernetesManifest> byService = new HashMap<>();

  DestinationRules(ManifestObjects objects, ServiceDirectory directory) {
    for (KubernetesManifest rule : objects.ofKind("DestinationRule")) {
      Optional<KubernetesManifest> service =
          directory.find(rule.spec().get("host").text(), rule.namespace());
      KubernetesManifest earlier =
          service.map(found -> byService.putIfAbsent(found, rule)).orElse(null);
      objects.explain(
          rule,
          service.isEmpty()
              ? "its host is not a Service of these manifests"
              : earlier == null
                  ? "no HTTP or gRPC call through the mesh goes to its host"
                  : earlier + " has the same host");
      rule.spec().get("trafficPolicy", "tls").use();
      for (ManifestField subset : rule.spec().get("subsets").items()) {
        subset.get("labels").use();
      }
    }
  }

  Optional<KubernetesManifest> of(KubernetesManifest service) {
    return Optional.ofNullable(byService.get(service));
  }

  /** Returns the labels of the pods of a subset, if a rule defines it. */
  Optional<Map<String, String>> labels(KubernetesManifest service, String subset) {
    return subset(service, subset).map(found -> found.get("labels").texts());
  }

  private Optional<ManifestField> subset(KubernetesManifest service, String name) {
    return of(service).stream()
        .flatMap(rule -> rule.spec().get("subsets").items().stream())
        .filter(subset -> subset.get("name").text().equals(name))
        .findFirst();
  }

  /** Returns one section of the traffic policy; that of a subset replaces that of its rule. */
  private Optional<ManifestField> section(KubernetesManifest service, String subset, String key) {
    return Stream.concat(
            subset(service, subset).stream(), of(service).map(KubernetesManifest::spec).stream())
        .map(owner -> owner.get("trafficPolicy", key))
        .filter(ManifestField::isPresent)
        .findFirst();
  }

  /** Returns the keys of {@code mesh} that the rule of a Service sets. */
  MappingBuilder mesh(KubernetesManifest service, String subset) {
    MappingBuilder mesh = new MappingBuilder();
    section(service, subset, "loadBalancer")
        .ifPresent(balancer -> {
          ManifestField simple = balancer.get("simple");
          Optional<String> policy = Optional.ofNullable(POLICIES.get(simple.text()));
          if (policy.isEmpty()) {
            simple.ignore();
          }
          mesh.putText("policy", policy);
          balancer
              .get("localityLbSetting", "enabled")
              .oneOf("true", "false")
              .ifPresent(enabled -> mesh.put("localityLb", enabled.equals("true")));
        });
    Optional<ManifestField> connections = section(service, subset, "connectionPool");
    // Only some of these keys are limits that get a warning.
    connections.ifPresent(pool -> pool.get("http").itemize());
    return mesh.putText(
        "connectTimeout",
        connections
            .flatMap(pool -> pool.get("tcp", "connectTimeout").positiveDuration())
            .map(Durations::format));
  }

  Optional<Tree> outlierDetection(KubernetesManifest service, String subset) {
    return section(service, subset, "outlierDetection").map(DestinationRules::outlierDetection);
  }

  /**
   * Istio accepts {@code consecutiveErrors}, but {@code applyOutlierDetection} does not read it.
   */
  private static Tree outlierDetection(ManifestField given) {
    MappingBuilder settings = new MappingBuilder();
    for (String key : List.of("consecutive5xxErrors", "consecutiveGatewayErrors")) {
      settings.putNumber(key, given.get(key).integer());
    }
    for (String key : List.of("interval", "baseEjectionTime")) {
      settings.putText(key, given.get(key).positiveDuration().map(Durations::format));
    }
    for (String key : List.of("maxEjectionPercent", "minHealthPercent")) {
      // Istio takes 0 for an omitted value.
      settings.putNumber(key, given.get(key).integer().filter(percent -> percent > 0));
    }
    return settings.isEmpty() ? Tree.truth(true) : settings.build();
  }
}
