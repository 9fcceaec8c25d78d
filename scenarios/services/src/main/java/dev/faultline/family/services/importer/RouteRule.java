package dev.faultline.family.services.importer;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One rule of an Ingress, of a route of the Gateway API, or of a VirtualService.
 *
 * @param retries Istio's retry policy, in the keys of {@code mesh.retries}
 */
record RouteRule(
    KubernetesManifest object,
    ManifestField field,
    Match match,
    List<Destination> destinations,
    Optional<Duration> timeout,
    MappingBuilder retries) {

  /** Which requests a rule takes; the simulated requests have no paths or headers to match. */
  enum Match {
    ALL,
    PATH,
    /** Only those with certain headers, parameters or sources, such as the requests of testers. */
    CONDITION
  }

  /**
   * A backend of a rule.
   *
   * @param port the number or name of a port of the Service; empty if it is not given
   * @param subset of a DestinationRule; empty for all pods of the Service
   */
  record Destination(
      KubernetesManifest object,
      ManifestField field,
      String host,
      String namespace,
      String port,
      String subset,
      long weight) {
    Destination withWeight(long other) {
      return new Destination(object, field, host, namespace, port, subset, other);
    }
  }

  /** Marks its timeout and retries as ignored, where they differ from those that apply. */
  void yieldTo(RouteRule applied) {
    if (!timeout.equals(applied.timeout)) {
      field.get("timeout").ignore();
      field.get("timeouts").ignore();
    }
    if (!retries.build().equals(applied.retries.build())) {
      field.get("retries").ignore();
    }
  }

  /** Returns the rules that take ordinary requests, and marks the others as ignored. */
  static List<RouteRule> ordinary(List<RouteRule> rules) {
    List<RouteRule> ordinary =
        rules.stream().filter(rule -> rule.match != Match.CONDITION).toList();
    if (ordinary.isEmpty()) {
      return rules;
    }
    rules.stream()
        .filter(rule -> rule.match == Match.CONDITION)
        .forEach(rule -> rule.field.ignore());
    return ordinary;
  }

  /** Returns the rule that takes the most requests, and marks the others as ignored. */
  static Optional<RouteRule> broadest(List<RouteRule> rules) {
    Optional<RouteRule> broadest = rules.stream().min(Comparator.comparing(RouteRule::match));
    rules.stream()
        .filter(rule -> !rule.equals(broadest.orElseThrow()))
        .forEach(rule -> rule.field.ignore());
    return broadest;
  }
}
