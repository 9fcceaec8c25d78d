package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a caller reaches under one name: a workload, or a route over several.
 *
 * @param name that of the only backend, or else that of the route
 * @param weights one for each backend; empty if the calls are spread over all their pods
 * @param edge the settings of the caller's edge
 * @param sources the routes and rules from which it comes
 */
record CallTarget(
    String name,
    List<ImportedServiceDraft> backends,
    List<Long> weights,
    MappingBuilder edge,
    List<KubernetesManifest> sources) {

  static CallTarget of(ImportedServiceDraft service) {
    return new CallTarget(
        service.name, List.of(service), List.of(), new MappingBuilder(), List.of());
  }

  boolean isRoute() {
    return backends.size() > 1;
  }

  /** Returns a target with the same settings for only one workload. */
  CallTarget to(ImportedServiceDraft backend) {
    return new CallTarget(backend.name, List.of(backend), List.of(), edge, sources);
  }

  /** Returns the share of the calls that each backend gets at the start. */
  Map<ImportedServiceDraft, Double> shares() {
    Map<ImportedServiceDraft, Double> shares = new LinkedHashMap<>();
    for (ImportedServiceDraft backend : backends) {
      shares.put(
          backend, (double) (weights.isEmpty() ? backend.replicas : weights.get(shares.size())));
    }
    double total = shares.values().stream().mapToDouble(Double::doubleValue).sum();
    shares.replaceAll((backend, weight) -> weight / total);
    return shares;
  }

  /** Returns its value in {@code routes}. */
  Tree definition() {
    if (weights.isEmpty()) {
      return Tree.mapping(
          "backends",
          MappingBuilder.texts(backends.stream().map(backend -> backend.name).toList()));
    }
    MappingBuilder byBackend = new MappingBuilder();
    for (int index = 0; index < backends.size(); index++) {
      byBackend.put(backends.get(index).name, weights.get(index));
    }
    return Tree.mapping("weights", byBackend.build());
  }
}
