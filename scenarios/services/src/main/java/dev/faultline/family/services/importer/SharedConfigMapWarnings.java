package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.CALL_GRAPH;

import dev.faultline.diagnostic.Diagnostic;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns of calls that were guessed from a shared list of addresses. A ConfigMap that names one of
 * its own readers is such a list, and the manifests do not say which entries a reader uses.
 */
final class SharedConfigMapWarnings {

  private SharedConfigMapWarnings() {}

  /** Returns one warning for each such ConfigMap from which several workloads got calls. */
  static List<Diagnostic> of(List<ImportedServiceDraft> services) {
    Map<KubernetesManifest, Set<ImportedServiceDraft>> callers = new LinkedHashMap<>();
    Map<KubernetesManifest, Set<ImportedServiceDraft>> callees = new LinkedHashMap<>();
    for (ImportedServiceDraft service : services) {
      for (ConfiguredAddress address : service.addresses) {
        if (service.isReached && service.calls.containsKey(address.target().name())) {
          address
              .configMap()
              .ifPresent(configMap -> {
                callers.computeIfAbsent(configMap, absent -> new LinkedHashSet<>()).add(service);
                callees
                    .computeIfAbsent(configMap, absent -> new LinkedHashSet<>())
                    .addAll(address.target().backends());
              });
        }
      }
    }
    return callers.entrySet().stream()
        .filter(entry ->
            !Collections.disjoint(entry.getValue(), callees.getOrDefault(entry.getKey(), Set.of())))
        .map(entry -> CALL_GRAPH.of(warning(entry.getKey(), entry.getValue())))
        .toList();
  }

  private static String warning(KubernetesManifest configMap, Set<ImportedServiceDraft> callers) {
    return configMap.root().place()
        + ": "
        + configMap
        + " is a shared list of addresses, so some calls that are guessed from it may not exist (those of "
        + GraphCoverage.names(callers.stream().map(caller -> caller.name).toList())
        + "). Remove these under 'calls', or import with --traces FILE";
  }
}
