package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.SUSPICIOUS_INPUT;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.values.SpellingSuggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns of misspelled kinds and fields, and of references to nothing. They are not refused, because
 * a cluster that has accepted such a manifest ignores them too.
 */
final class ManifestMistakeWarnings {

  private static final List<String> IMPORTED_KINDS =
      List.of(
          "Deployment",
          "StatefulSet",
          "Rollout",
          "ReplicaSet",
          "ReplicationController",
          "Service",
          "ConfigMap",
          "Namespace",
          "HorizontalPodAutoscaler",
          "PodDisruptionBudget",
          "Ingress",
          "HTTPRoute",
          "GRPCRoute",
          "TCPRoute",
          "TLSRoute",
          "VirtualService",
          "DestinationRule",
          "PrometheusRule");

  /** The API versions of these kinds. Other groups may have any kind. */
  private static final Pattern KNOWN_API =
      Pattern.compile(
          "[^.]*|((gateway\\.)?networking\\.k8s\\.io|networking\\.istio\\.io|argoproj\\.io|monitoring\\.coreos\\.com)/.*");

  private final ManifestObjects objects;

  private ManifestMistakeWarnings(ManifestObjects objects) {
    this.objects = objects;
  }

  /** Call it after all translations, which show what is read and used. */
  static List<Diagnostic> of(ManifestObjects objects) {
    ManifestMistakeWarnings mistakes = new ManifestMistakeWarnings(objects);
    List<Diagnostic> warnings = new ArrayList<>();
    for (KubernetesManifest object : objects.all()) {
      if (IMPORTED_KINDS.contains(object.kind())) {
        warnings.addAll(object.root().misspellings());
      }
      if (!objects.isUsed(object)) {
        misspelledKind(object)
            .or(() -> mistakes.brokenReference(object))
            .ifPresent(
                text -> warnings.add(SUSPICIOUS_INPUT.of(object.root().place() + ": " + text)));
      }
    }
    return warnings;
  }

  static Optional<String> misspelledKind(KubernetesManifest object) {
    return SpellingSuggestion.typoOf(object.kind(), IMPORTED_KINDS)
        .filter(near ->
            !object.kind().equals("UDPRoute") && KNOWN_API.matcher(object.apiVersion()).matches())
        .map(near -> object + " is left out: its kind is unknown; did you mean '" + near + "'?");
  }

  private Optional<String> brokenReference(KubernetesManifest object) {
    Optional<String> problem =
        switch (object.kind()) {
          case "HorizontalPodAutoscaler" -> missingTarget(object);
          case "PodDisruptionBudget" -> unprotectedNamesake(object);
          case "Service" -> unselectedNamesake(object);
          case "DestinationRule" -> misspelledHost(Stream.of(object.spec().get("host")));
          case "VirtualService" -> misspelledHost(object.spec().get("hosts").items().stream());
          default -> Optional.empty();
        };
    return problem.map(text -> object + " is left out: " + text);
  }

  private Optional<String> missingTarget(KubernetesManifest autoscaler) {
    String kind = autoscaler.spec().get("scaleTargetRef", "kind").text();
    String name = autoscaler.spec().get("scaleTargetRef", "name").text();
    List<String> known =
        workloads(autoscaler).map(each -> each.kind() + " " + each.name()).toList();
    if (known.contains(kind + " " + name)) {
      return Optional.empty();
    }
    List<String> names = workloads(autoscaler).map(KubernetesManifest::name).toList();
    return Optional.of(
        "its target, "
            + kind
            + " "
            + name
            + ", is not in these manifests"
            + SpellingSuggestion.nearest(name, names)
                .map(near -> "; did you mean '" + known.get(names.indexOf(near)) + "'?")
                .orElse(""));
  }

  /** Other budgets without pods are often those of operators. */
  private Optional<String> unprotectedNamesake(KubernetesManifest budget) {
    ManifestField selector = budget.spec().get("selector");
    if (workloads(budget).anyMatch(workload -> workload.isSelectedBy(selector))) {
      return Optional.empty();
    }
    return workloads(budget)
        .filter(workload -> ("-" + budget.name() + "-").contains("-" + workload.name() + "-"))
        .findFirst()
        .map(workload -> "its selector does not match the pods of " + workload);
  }

  /** Other Services without pods are often those of DaemonSets and operators. */
  private Optional<String> unselectedNamesake(KubernetesManifest service) {
    return workloads(service)
        .filter(workload ->
            workload.name().equals(service.name())
                && !workload.spec().get("replicas").text().equals("0")
                && !service.spec().get("selector").texts().isEmpty())
        .findFirst()
        .map(workload -> "its selector does not match the pods of " + workload);
  }

  /** Other hosts are often outside the cluster. */
  private Optional<String> misspelledHost(Stream<ManifestField> hosts) {
    List<String> services =
        objects.ofKind("Service").stream().map(KubernetesManifest::name).toList();
    return hosts
        .map(ManifestField::freeText)
        .filter(host -> !host.contains(".") || host.contains(".svc"))
        .flatMap(
            host -> SpellingSuggestion.typoOf(host.replaceFirst("\\..*", ""), services).stream())
        .findFirst()
        .map(near -> "its host is not a Service of these manifests; did you mean '" + near + "'?");
  }

  private Stream<KubernetesManifest> workloads(KubernetesManifest referrer) {
    return objects.workloads().stream().filter(workload -> workload.isIn(referrer.namespace()));
  }
}
