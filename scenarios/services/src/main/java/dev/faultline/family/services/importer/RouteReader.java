package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.RouteRule.Destination;
import dev.faultline.family.services.importer.RouteRule.Match;
import dev.faultline.protocols.services.config.RetryConditions;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads Ingresses, the routes of the Gateway API and Istio's VirtualServices into one form. */
final class RouteReader {

  private static final String CANARY = "nginx.ingress.kubernetes.io/canary";
  private static final int DEFAULT_CANARY_TOTAL = 100;

  private RouteReader() {}

  /**
   * The rules of one object.
   *
   * @param isAtIngress whether they route requests from outside the cluster
   * @param meshHosts the Services whose calls they route within the cluster
   */
  record Route(
      KubernetesManifest object,
      boolean isAtIngress,
      List<String> meshHosts,
      List<RouteRule> rules) {}

  static List<Route> read(ManifestObjects objects) {
    List<Route> routes = new ArrayList<>(ingresses(objects));
    objects
        .ofKind("HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute")
        .forEach(route -> routes.add(gatewayRoute(route)));
    objects.ofKind("VirtualService").forEach(service -> routes.add(virtualService(service)));
    return routes;
  }

  private static List<Route> ingresses(ManifestObjects objects) {
    List<KubernetesManifest> ingresses = objects.ofKind("Ingress");
    Map<String, RouteRule> byPath = new LinkedHashMap<>();
    List<Route> routes = new ArrayList<>();
    for (KubernetesManifest ingress : ingresses) {
      if (!isCanary(ingress)) {
        paths(ingress)
            .forEach((path, rule) -> {
              RouteRule earlier = byPath.putIfAbsent(path, rule);
              // Each class has a controller of its own.
              if (earlier != null
                  && !ingressClass(earlier.object()).equals(ingressClass(ingress))) {
                earlier = byPath.putIfAbsent(ingressClass(ingress) + "\n" + path, rule);
              }
              if (earlier != null) {
                objects.explain(ingress, earlier.object() + " has the same host and path");
              }
            });
      }
    }
    for (KubernetesManifest canary : ingresses) {
      if (isCanary(canary)) {
        paths(canary).forEach((path, rule) -> byPath.merge(path, rule, RouteReader::withCanary));
      }
    }
    byPath
        .values()
        .forEach(rule -> routes.add(new Route(rule.object(), true, List.of(), List.of(rule))));
    return routes;
  }

  private static String ingressClass(KubernetesManifest ingress) {
    return ingress
        .annotations()
        .getOrDefault(
            "kubernetes.io/ingress.class", ingress.spec().get("ingressClassName").freeText());
  }

  private static boolean isCanary(KubernetesManifest ingress) {
    return "true".equals(ingress.annotations().get(CANARY));
  }

  /**
   * In ingress-nginx, a second Ingress for the same host and path takes a share of its requests.
   */
  private static RouteRule withCanary(RouteRule stable, RouteRule canary) {
    ManifestField annotations = canary.object().root().get("metadata", "annotations");
    int total = annotations.get(CANARY + "-weight-total").integer().orElse(DEFAULT_CANARY_TOTAL);
    int weight = Math.min(total, annotations.get(CANARY + "-weight").integer().orElse(0));
    return new RouteRule(
        stable.object(),
        stable.field(),
        stable.match(),
        List.of(
            stable.destinations().getFirst().withWeight(total - weight),
            canary.destinations().getFirst().withWeight(weight)),
        stable.timeout(),
        stable.retries());
  }

  private static Map<String, RouteRule> paths(KubernetesManifest ingress) {
    ManifestField spec = ingress.spec();
    Stream.of("ingressClassName", "tls").forEach(key -> spec.get(key).use());
    Map<String, ManifestField> backends = new LinkedHashMap<>();
    backends.put("", spec.get(spec.get("backend").isPresent() ? "backend" : "defaultBackend"));
    for (ManifestField rule : spec.get("rules").items()) {
      String host = rule.get("host").freeText();
      for (ManifestField path : rule.get("http", "paths").items()) {
        path.use();
        backends.putIfAbsent(host + " " + path.get("path").freeText(), path.get("backend"));
      }
    }
    Map<String, RouteRule> rules = new LinkedHashMap<>();
    backends.forEach((path, backend) -> {
      backend.use();
      // Before networking.k8s.io/v1, the name was in serviceName.
      String name = backend.get("service", "name").text() + backend.get("serviceName").text();
      if (!name.isEmpty()) {
        String port =
            backend.get("service", "port", "number").freeText()
                + backend.get("service", "port", "name").freeText()
                + backend.get("servicePort").freeText();
        Destination destination =
            new Destination(ingress, backend, name, ingress.namespace(), port, "", 1);
        rules.put(
            (isCanary(ingress) || !path.isBlank() ? "" : name) + path,
            new RouteRule(
                ingress,
                backend,
                Match.PATH,
                List.of(destination),
                Optional.empty(),
                new MappingBuilder()));
      }
    });
    return rules;
  }

  /** A parent of the kind Service makes it a route of the mesh (GEP-1294). */
  private static Route gatewayRoute(KubernetesManifest route) {
    ManifestField spec = route.spec();
    Stream.of("parentRefs", "hostnames").forEach(key -> spec.get(key).use());
    List<ManifestField> parents = spec.get("parentRefs").items();
    List<String> hosts =
        parents.stream()
            .filter(parent -> parent.get("kind").text().equals("Service"))
            .map(parent ->
                parent.get("name").text() + parent.get("namespace").as("."::concat).orElse(""))
            .toList();
    return new Route(
        route,
        hosts.isEmpty() || hosts.size() < parents.size(),
        hosts,
        spec.get("rules").items().stream().map(rule -> gatewayRule(route, rule)).toList());
  }

  private static RouteRule gatewayRule(KubernetesManifest route, ManifestField rule) {
    List<Destination> destinations = new ArrayList<>();
    for (ManifestField backend : rule.get("backendRefs").items()) {
      Stream.of("kind", "group").forEach(key -> backend.get(key).use());
      destinations.add(
          new Destination(
              route,
              backend,
              backend.get("name").text(),
              backend.get("namespace").as(text -> text).orElse(route.namespace()),
              backend.get("port").freeText(),
              "",
              backend.get("weight").integer().orElse(1)));
    }
    Optional<Duration> timeout =
        Stream.of("request", "backendRequest")
            .flatMap(key -> rule.get("timeouts", key).positiveDuration().stream())
            .min(Comparator.naturalOrder());
    Match match = match(rule.get("matches"), "path", "value", "headers", "queryParams");
    return new RouteRule(route, rule, match, destinations, timeout, new MappingBuilder());
  }

  private static Route virtualService(KubernetesManifest service) {
    ManifestField spec = service.spec();
    List<String> gateways = spec.get("gateways").items().stream().map(ManifestField::text).toList();
    List<String> hosts = spec.get("hosts").items().stream().map(ManifestField::text).toList();
    String protocol =
        Stream.of("http", "tcp", "tls")
            .filter(key -> spec.get(key).isPresent())
            .findFirst()
            .orElse("http");
    return new Route(
        service,
        gateways.stream().anyMatch(gateway -> !gateway.equals("mesh")),
        gateways.isEmpty() || gateways.contains("mesh") ? hosts : List.of(),
        spec.get(protocol).items().stream().map(rule -> istioRule(service, rule)).toList());
  }

  private static RouteRule istioRule(KubernetesManifest service, ManifestField rule) {
    Stream.of("rewrite", "headers", "corsPolicy").forEach(key -> rule.get(key).use());
    List<ManifestField> routes = rule.get("route").items();
    List<Destination> destinations = new ArrayList<>();
    for (ManifestField route : routes) {
      ManifestField destination = route.get("destination");
      destination.use();
      int weight = route.get("weight").integer().orElse(0);
      destinations.add(
          new Destination(
              service,
              route,
              destination.get("host").text(),
              service.namespace(),
              destination.get("port", "number").freeText(),
              destination.get("subset").text(),
              // The only destination gets all requests, whatever its weight.
              routes.size() == 1 ? 1 : weight));
    }
    return new RouteRule(
        service,
        rule,
        match(
            rule.get("match"),
            "uri",
            "prefix",
            "headers",
            "queryParams",
            "sourceLabels",
            "sourceNamespace"),
        destinations,
        rule.get("timeout").positiveDuration(),
        retries(rule.get("retries")));
  }

  /** A policy without {@code attempts} turns retries off (Istio, {@code retry.ConvertPolicy}). */
  private static MappingBuilder retries(ManifestField retries) {
    if (!retries.isPresent()) {
      return new MappingBuilder();
    }
    int attempts = retries.get("attempts").integer().orElse(0);
    MappingBuilder policy = new MappingBuilder().put("attempts", attempts);
    if (attempts == 0) {
      return policy;
    }
    return policy
        .putText(
            "perTryTimeout", retries.get("perTryTimeout").positiveDuration().map(Durations::format))
        .putText("retryOn", retryConditions(retries.get("retryOn")))
        .putText("backoff", retries.get("backoff").positiveDuration().map(Durations::format));
  }

  private static Optional<String> retryConditions(ManifestField retryOn) {
    return retryOn.text().isBlank()
        ? Optional.empty()
        : retryOn.as(RetryConditions::parse).map(Object::toString);
  }

  /** The entries of a list of matches are alternatives, so the broadest counts. */
  private static Match match(
      ManifestField matches, String path, String prefix, String... conditions) {
    matches.use();
    return matches.items().stream()
        .map(match -> {
          if (Stream.of(conditions).anyMatch(key -> match.get(key).isPresent())) {
            return Match.CONDITION;
          }
          return match.get(path, prefix).freeText().equals("/") ? Match.ALL : Match.PATH;
        })
        .min(Comparator.naturalOrder())
        .orElse(Match.ALL);
  }
}
