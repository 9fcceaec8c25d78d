package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.NOT_SIMULATED;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.family.services.importer.accounting.Omission;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of the ignored fields and kinds that can decide a result, and says which way it is off. */
final class IgnoredFieldWarnings {

  private record Rule(Pattern field, String consequence) {
    Rule(String field, String consequence) {
      this(Pattern.compile(field), consequence);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule("\\.fault$", "the scenario lacks the errors and delays that it injects"),
          new Rule(
              "\\.connectionPool\\.(tcp\\.maxConnections|http\\.(http[12]Max\\w+|maxRetries))$",
              "no call is rejected at Envoy's limits"),
          new Rule(
              "^HorizontalPodAutoscaler .*: spec\\.metrics\\[", "only CPU utilization adds pods"),
          new Rule(
              "the annotation nginx\\.ingress\\.kubernetes\\.io/proxy-(\\w+-timeout|next-upstream)",
              "the ingress has the default timeouts and retries; set them in ingress.edges"),
          new Rule("\\.mirrors?$", "its target gets less load"),
          new Rule("\\.(consistentHash|sessionAffinity)$", "the load is spread more evenly"),
          new Rule(
              "\\.(internalTrafficPolicy|trafficDistribution)$|/topology-",
              "calls also go to the pods of other hosts and zones"));

  private IgnoredFieldWarnings() {}

  /** Returns one warning for the first object of each such kind. */
  static List<Diagnostic> ofKinds(ManifestObjects objects) {
    return Stream.concat(
            objects.ofKind("ScaledObject").stream()
                .limit(1)
                .map(scaler -> scaler + " is not simulated, so its workload does not scale"),
            objects.all().stream()
                .filter(KubernetesManifest::isOfStrimzi)
                .limit(1)
                .map(kafka -> kafka + " is left out: " + ManifestObjects.STRIMZI_ADVICE))
        .map(NOT_SIMULATED::of)
        .toList();
  }

  /** Returns an ignored field, with its consequence if that is known. */
  static Omission omission(String field) {
    return new Omission(
        field,
        RULES.stream()
            .filter(rule -> rule.field().matcher(field).find())
            .map(Rule::consequence)
            .findFirst()
            .orElse(""));
  }

  /** Returns one warning for the first field of each kind. */
  static List<Diagnostic> of(List<String> ignored) {
    return RULES.stream()
        .flatMap(rule ->
            ignored.stream()
                .filter(rule.field().asPredicate())
                .limit(1)
                .map(field -> field + " is not simulated, so " + rule.consequence()))
        .map(NOT_SIMULATED::of)
        .toList();
  }
}
