package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.deployment;
import static dev.faultline.family.services.importer.Imports.exposed;
import static dev.faultline.family.services.importer.Imports.manifests;
import static dev.faultline.family.services.importer.Imports.object;
import static dev.faultline.family.services.importer.Imports.service;
import static dev.faultline.family.services.importer.Imports.span;
import static dev.faultline.family.services.importer.Imports.traces;
import static dev.faultline.family.services.importer.Imports.variable;
import static dev.faultline.family.services.importer.Imports.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.services.importer.ScenarioImporter.Imported;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Services over several workloads, the Gateway API, and Istio. */
class ImportedRoutingTest {

  private static final String WEB = exposed("web", variable("RANK_URL", "http://rank"));
  private static final String RANK =
      deployment("rank-a", "app: rank, version: a", "")
          + deployment("rank-b", "app: rank, version: b", "")
          + service("rank", "selector: { app: rank }");
  private static final String SUBSETS =
      "host: rank, subsets: [{ name: a, labels: { version: a } }, { name: b, labels: { version: b } }]";
  private static final String SPLIT =
      "backendRefs: [{ name: stable, weight: 95 }, { name: canary, weight: 5 }, { name: off, weight: 0 }]";
  private static final String VERSIONS =
      workload("stable", "") + workload("canary", "") + workload("off", "");

  /** Version a of rank answers alone, and version b calls stars. */
  private static final String SPANS =
      span(1, 0, "SERVER", "web.shop", "get", 0, 9, "")
          + span(2, 1, "SERVER", "rank.shop", "get", 1, 3, "'istio.canonical_revision':'a'")
          + span(3, 0, "SERVER", "web.shop", "get", 0, 9, "")
          + span(4, 3, "SERVER", "rank.shop", "get", 1, 8, "'istio.canonical_revision':'b'")
          + span(5, 4, "SERVER", "stars.shop", "get", 2, 4, "");

  @Test
  void aServiceSpreadsItsCallsOverAllItsWorkloads() {
    assertThat(manifests(WEB, RANK).text())
        .contains(
            "  rank: { backends: [rank-a, rank-b] }\n",
            "- rank # guess",
            "3 of 3 services",
            "via: kube-proxy");
  }

  @Test
  void theWeightsOfAGatewayDivideTheRequests() {
    String rules =
        "rules: [{ matches: [{ headers: [{ name: tester }] }], backendRefs: [{ name: off }] }, { "
            + SPLIT
            + " }]";

    assertThat(
            manifests(
                    VERSIONS,
                    object("HTTPRoute", "entry", "parentRefs: [{ name: edge }], " + rules))
                .text())
        .contains(
            "stable/default: 95%",
            "canary/default: 5%", "unreached: off", "- 'HTTPRoute entry: spec.rules[0]'\n")
        .doesNotContain("via:");
  }

  @Test
  void aRouteOfAServiceIsNoEntry() {
    String route =
        object(
            "HTTPRoute",
            "split",
            "parentRefs: [{ kind: Service, name: stable }], rules: [{ " + SPLIT + " }]");

    assertThat(manifests(exposed("web", "args: ['stable:80']"), VERSIONS, route).text())
        .contains(
            "web/default: 100%",
            "stable-svc: { weights: { stable: 95, canary: 5 } }", "- stable-svc #");
  }

  @Test
  void theCanaryOfIngressNginxGetsItsWeight() {
    String rules =
        "rules: [{ host: shop, http: { paths: [{ path: /, backend: { service: { name: NAME } } }] } }]";
    String annotations =
        "annotations: { nginx.ingress.kubernetes.io/canary: 'true', nginx.ingress.kubernetes.io/canary-weight: '20' }";

    assertThat(
            manifests(
                    VERSIONS,
                    object("Ingress", "second, " + annotations, rules.replace("NAME", "canary")),
                    object("Ingress", "first", rules.replace("NAME", "stable")))
                .text())
        .contains("stable/default: 80%", "canary/default: 20%", "8 imported");
  }

  @Test
  void istioGivesWeightsTimeoutsRetriesAndOutlierDetection() {
    String policy =
        ", trafficPolicy: { loadBalancer: { simple: ROUND_ROBIN }, outlierDetection: { consecutive5xxErrors: 0, consecutiveGatewayErrors: 3, baseEjectionTime: 1m30s }, "
            + "connectionPool: { http: { http1MaxPendingRequests: 1 } } }";
    String rule =
        "timeout: 2.5s, retries: { attempts: 3, perTryTimeout: 0.5s, retryOn: '5xx, reset' }, fault: { abort: { httpStatus: 500 } }, "
            + "route: [{ destination: { host: rank, subset: a }, weight: 90 }, { destination: { host: rank, subset: b }, weight: 10 }]";

    assertThat(
            manifests(
                    WEB,
                    RANK,
                    object("DestinationRule", "rank", SUBSETS + policy),
                    virtualService(rule))
                .text())
        .contains(
            "rank: { weights: { rank-a: 90, rank-b: 10 } }",
            "timeout: 2.5s, mesh: { policy: round-robin, timeout: 2.5s, retries: { attempts: 3, perTryTimeout: 500ms, retryOn: \"5xx,reset\" } }",
            "outlierDetection: { consecutive5xxErrors: 0, consecutiveGatewayErrors: 3, baseEjectionTime: 90s }",
            "- 'VirtualService rank: spec.http[0].fault",
            "- 'DestinationRule rank: spec.trafficPolicy.connectionPool.http");
  }

  @Test
  void aCallerWithoutASidecarIgnoresVirtualServices() {
    String web = WEB.replace("labels: {", "labels: { sidecar.istio.io/inject: 'false',");

    assertThat(
            manifests(web, RANK, object("DestinationRule", "rank", SUBSETS), toSubset("a")).text())
        .contains("backends: [rank-a, rank-b]", "left out: VirtualService rank: no request")
        .doesNotContain("mesh: ");
  }

  @Test
  void aSubsetWithoutPodsGetsAWarning() {
    assertThat(manifests(WEB, RANK, toSubset("c")).warnings())
        .singleElement()
        .asString()
        .contains("the subset c of rank");
  }

  @Test
  void theTrafficPolicyOfASubsetOverridesThatOfItsRule() {
    String rule =
        object(
            "DestinationRule",
            "rank",
            SUBSETS.replace(
                    "name: a,", "name: a, trafficPolicy: { loadBalancer: { simple: RANDOM } },")
                + ", trafficPolicy: { loadBalancer: { simple: ROUND_ROBIN } }");

    assertThat(manifests(WEB, RANK, rule, toSubset("a")).text()).contains("policy: random");
    assertThat(manifests(WEB, RANK, rule, toSubset("b")).text()).contains("policy: round-robin");
  }

  @Test
  void thePortOfAServiceSelectsHttp2OrBypassesTheMesh() {
    String manifests =
        exposed("web", "args: ['api:80', 'cache:6379']")
            + deployment("api", "app: api", "")
            + service("api", "selector: { app: api }, ports: [{ name: metrics }, { name: grpc }]")
            + deployment("cache", "app: cache", "")
            + service("cache", "selector: { app: cache }, ports: [{ port: 6379 }]");

    assertThat(manifests(manifests).text()).contains("edges: { api: { http2: true } }");
    assertThat(manifests(manifests, object("DestinationRule", "api", "host: api")).text())
        .contains("edges: { api: { http2: true, mesh: true } }");
  }

  @Test
  void consecutiveErrorsHasNoEffectAsInIstio() {
    String rule = "host: rank, trafficPolicy: { outlierDetection: { consecutiveErrors: 1 } }";

    assertThat(manifests(WEB, RANK, object("DestinationRule", "rank", rule)).text())
        .contains("outlierDetection: true")
        .containsPattern("- '.*outlierDetection.consecutiveErrors");
  }

  @Test
  void eachVersionGetsTheCallsOfItsOwnSpans() {
    String text = traces(SPANS, WEB, RANK, workload("stars", "")).text();

    assertThat(text)
        .contains("- rank/get", "4 of 4 services", "5 spans: 5 imported")
        .containsOnlyOnce("- stars/get");
    assertThat(text.indexOf("- stars/get")).isGreaterThan(text.indexOf("      rank-b:\n"));
  }

  @Test
  void aVersionThatTheTracesDoNotShowGetsAWarning() {
    String spans =
        span(1, 0, "SERVER", "web.shop", "get", 0, 9, "")
            + span(2, 1, "SERVER", "rank.shop", "get", 1, 8, "'istio.canonical_revision':'b'");
    String warning = "only other versions of rank.shop, so rank-a gets their calls";

    assertThat(traces(spans, WEB, RANK).warnings()).singleElement().asString().contains(warning);
    assertThat(
            traces(spans, WEB, RANK, object("DestinationRule", "rank", SUBSETS), toSubset("a"))
                .warnings())
        .singleElement()
        .asString()
        .contains(warning);
    assertThat(traces(spans, WEB, workload("rank", "")).warnings()).isEmpty();
  }

  @Test
  void theSpansOfAnApplicationHaveTheVersionOfItsSidecar() {
    String spans = SPANS + span(6, 2, "SERVER", "rank", "get", 1, 2, "");

    assertThat(traces(spans, WEB, RANK, workload("stars", "")).text())
        .contains("6 spans: 6 imported");
  }

  @Test
  void theSpansOfAVersionThatTheRoutesExcludeAreLeftOut() {
    Imported imported =
        traces(
            SPANS,
            WEB,
            RANK,
            workload("stars", ""),
            object("DestinationRule", "rank", SUBSETS),
            toSubset("a"));

    assertThat(imported.text())
        .contains("- rank-a/get", "5 spans: 3 imported, 2 left out")
        .doesNotContain("- stars/get");
    assertThat(imported.warnings())
        .anyMatch(warning -> warning.text().contains("requests to stars.shop"));
  }

  @Test
  void aPodWithoutTheNamedTargetPortGetsNoCalls() {
    assertThat(
            manifests(
                    exposed("web", "args: ['shop:80']"),
                    deployment("api", "app: shop", "ports: [{ name: http }]"),
                    deployment("worker", "app: shop", "ports: [{ name: metrics }]"),
                    service(
                        "shop",
                        "selector: { app: shop }, ports: [{ name: metrics, port: 90, targetPort: metrics }, { port: 80, targetPort: http }]"))
                .text())
        .contains("- api # guess", "unreached: worker")
        .doesNotContain("backends:");
  }

  @Test
  void thePortThatIsCalledSelectsHttp2() {
    String prices =
        deployment("prices", "app: prices", "")
            + service(
                "prices",
                "selector: { app: prices }, ports: [{ name: http, port: 80 }, { name: grpc, port: 9090 }]");
    String grpc = exposed("web", "args: ['prices:9090']");
    String spans =
        span(1, 0, "SERVER", "web", "get", 0, 9, "")
            + span(2, 1, "SERVER", "prices", "get", 1, 5, "");
    assertThat(manifests(grpc, prices).text()).contains("http2: true");
    assertThat(traces(spans, grpc, prices).text()).contains("http2: true");
    assertThat(manifests(exposed("web", "args: ['http://prices']"), prices).text())
        .contains("guess: only some ports of Service prices")
        .doesNotContain("http2:");
  }

  @Test
  void ofSeveralRulesToOneBackendTheBroadestGivesTheSettings() {
    String route = "route: [{ destination: { host: web } }]";
    String rules =
        "gateways: [edge], http: [{ match: [{ uri: { prefix: /export } }], timeout: 60s, retries: { attempts: 5 }, "
            + route
            + " }, { timeout: 500ms, "
            + route
            + " }]";
    assertThat(manifests(workload("web", ""), object("VirtualService", "web", rules)).text())
        .contains(
            "{ timeout: 500ms, mesh: { timeout: 500ms } }",
            "web: spec.http[0].timeout",
            "web: spec.http[0].retries");
  }

  @Test
  void anExternalNameMayPointIntoTheCluster() {
    String alias =
        service("pay", "type: ExternalName, externalName: payments.shop.svc.cluster.local");
    String others = exposed("web", variable("PAY_URL", "http://pay")) + workload("payments", "");
    assertThat(manifests(others, alias).text())
        .contains("- payments # guess", "5 objects: 5 imported");
    assertThat(manifests(others, alias.replace("shop.svc.cluster.local", "example")).text())
        .contains("left out: Service pay: its externalName", "unreached: payments");
  }

  @Test
  void ingressesOfDifferentClassesMayHaveTheSamePath() {
    String spec =
        "ingressClassName: %s, rules: [{ http: { paths: [{ path: /, backend: { service: { name: %s } } }] } }]";
    assertThat(
            manifests(
                    VERSIONS,
                    object("Ingress", "a", String.format(Locale.ROOT, spec, "public", "stable")),
                    object("Ingress", "b", String.format(Locale.ROOT, spec, "internal", "canary")),
                    object("Ingress", "c", String.format(Locale.ROOT, spec, "public", "off")))
                .text())
        .contains(
            "canary/default: 50%", "left out: Ingress c: Ingress a has the same host and path");
  }

  @Test
  void aKindOfAnotherApiGroupIsLeftOut() {
    String foreign = toSubset("a").replace("{ kind:", "{ apiVersion: gateway.solo.io/v1, kind:");
    assertThat(manifests(WEB, RANK, foreign).text())
        .contains("- 'gateway.solo.io VirtualService rank' # this kind")
        .doesNotContain("mesh: ");
  }

  @Test
  void aDestinationRuleForATcpPortIsLeftOut() {
    assertThat(
            manifests(
                    exposed("web", "args: ['db:5432']"),
                    workload("db", "image: 'postgres:16'"),
                    object("DestinationRule", "db", "host: db"))
                .text())
        .contains("left out: DestinationRule db: no HTTP or gRPC call");
  }

  private static String toSubset(String subset) {
    return virtualService("route: [{ destination: { host: rank, subset: " + subset + " } }]");
  }

  private static String virtualService(String rule) {
    return object("VirtualService", "rank", "hosts: [rank], http: [{ " + rule + " }]");
  }
}
