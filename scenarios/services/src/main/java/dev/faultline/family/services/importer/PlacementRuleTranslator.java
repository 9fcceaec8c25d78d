package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the spread constraints and the anti-affinity of a workload, which may select others.
 */
final class PlacementRuleTranslator {

  private static final String HOST = "kubernetes.io/hostname";
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final String DEPRECATED_ZONE = "failure-domain.beta.kubernetes.io/zone";

  private final KubernetesManifest workload;
  private final ImportedServiceDraft service;
  private final Map<KubernetesManifest, ImportedServiceDraft> all;

  PlacementRuleTranslator(
      KubernetesManifest workload,
      ImportedServiceDraft service,
      Map<KubernetesManifest, ImportedServiceDraft> all) {
    this.workload = workload;
    this.service = service;
    this.all = all;
  }

  void translate() {
    spread(workload.pod().get("topologySpreadConstraints"));
    antiAffinity(
        workload
            .pod()
            .get("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"));
  }

  private void spread(ManifestField constraints) {
    List<Tree> kept = new ArrayList<>();
    for (ManifestField constraint : constraints.items()) {
      Optional<String> key = topologyKey(constraint);
      List<ImportedServiceDraft> selected = new ArrayList<>(selected(constraint));
      if (key.isEmpty() || !selected.remove(service)) {
        constraint.ignore();
        continue;
      }
      if (!selected.isEmpty()) {
        service.ignored(
            "its spread constraint also counts the pods of " + String.join(", ", names(selected)));
      }
      kept.add(
          new MappingBuilder()
              .putNumber("maxSkew", constraint.get("maxSkew").integer())
              .put("topologyKey", key.get())
              .putText(
                  "whenUnsatisfiable",
                  constraint.get("whenUnsatisfiable").oneOf("DoNotSchedule", "ScheduleAnyway"))
              .build());
    }
    if (!kept.isEmpty()) {
      service.settings.put("topologySpreadConstraints", Tree.list(kept));
    }
  }

  private void antiAffinity(ManifestField terms) {
    List<Tree> acrossWorkloads = new ArrayList<>();
    List<String> ownKeys = new ArrayList<>();
    for (ManifestField term : terms.items()) {
      Optional<String> key = topologyKey(term);
      List<ImportedServiceDraft> selected = selected(term);
      if (key.isEmpty() || selected.isEmpty()) {
        term.ignore();
        continue;
      }
      service.apartByHost.addAll(selected);
      if (key.get().equals(ZONE)) {
        service.apartByZone.addAll(selected);
      }
      if (selected.equals(List.of(service))) {
        ownKeys.add(key.get());
      } else {
        acrossWorkloads.add(
            new MappingBuilder()
                .put("topologyKey", key.get())
                .put("services", MappingBuilder.texts(names(selected)))
                .build());
      }
    }
    if (!ownKeys.isEmpty()) {
      service.settings.put("podAntiAffinity", ownKeys.contains(ZONE) ? ZONE : HOST);
    }
    if (!acrossWorkloads.isEmpty()) {
      service.settings.put("podAntiAffinityTerms", Tree.list(acrossWorkloads));
    }
  }

  private static Optional<String> topologyKey(ManifestField rule) {
    return switch (rule.get("topologyKey").text()) {
      case HOST -> Optional.of(HOST);
      case ZONE, DEPRECATED_ZONE -> Optional.of(ZONE);
      default -> Optional.empty();
    };
  }

  /** A rule selects pods in the namespace of its own, unless it lists namespaces. */
  private List<ImportedServiceDraft> selected(ManifestField rule) {
    List<String> listed = rule.get("namespaces").items().stream().map(ManifestField::text).toList();
    List<String> namespaces = listed.isEmpty() ? List.of(workload.namespace()) : listed;
    if (rule.get("namespaceSelector").isPresent()) {
      rule.get("namespaceSelector").ignore();
    }
    return all.entrySet().stream()
        .filter(other ->
            namespaces.stream().anyMatch(other.getKey()::isIn)
                && other.getKey().isSelectedBy(rule.get("labelSelector")))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static List<String> names(List<ImportedServiceDraft> services) {
    return services.stream().map(each -> each.name).toList();
  }
}
