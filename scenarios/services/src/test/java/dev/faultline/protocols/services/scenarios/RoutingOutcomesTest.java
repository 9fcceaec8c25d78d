package dev.faultline.protocols.services.scenarios;

import static dev.faultline.protocols.services.scenarios.ObservedRun.binomialMargin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.callgraph.CallStats;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where calls go: through kube-proxy or an ingress, by routes, and on HTTP/2 connections. */
@Tag("system")
class RoutingOutcomesTest {

  private static final String SCENARIO =
      """
      duration: 20s
      recovery: false
      system:
        protocol: services
        nodes: 4
        config:
          services:
            web: { endpoints: { get: { calls: [api] } } }
            api: { replicas: 4 }
      network: { zones: [a, b], latency: 1ms }
      workload: { clients: 1, rate: 50/s, timeout: 5s }
      checks: [services]
      """;

  private static final String TWO_VERSIONS = ".next={ replicas: 1 }";

  private static long calls(ObservedRun run, String service) {
    return run.service(service).calls().calls();
  }

  private static void assertShare(long hits, long trials, double share) {
    assertThat((double) hits)
        .isCloseTo((double) trials * share, within(binomialMargin((double) trials, share)));
  }

  @Test
  void aRetryThroughKubeProxyCannotAvoidASilentPod() {
    String edge = ".web.edges.api={ attemptTimeout: 50ms, retries: { attempts: 2 } }";
    String fault = "faults=[{ at: 0s, pause: { target: api-1 } }]";
    CallStats calls = ObservedRun.of(SCENARIO, edge, fault).edge("web", "api");

    assertShare(calls.failed(), calls.calls(), 1.0 / 16);
    assertThat(
            ObservedRun.of(SCENARIO, edge, fault, ".web.edges.api.policy=round-robin")
                .settledFailures())
        .isEmpty();
  }

  @Test
  void onlyKubeProxyFallsBackToTerminatingPods() {
    String replaced =
        ".web={ startupTime: 8s, readinessProbe: { periodSeconds: 1 }, preStop: 15s, strategy: { rollingUpdate: { maxUnavailable: 1 } } }";
    String[] common = {
      replaced,
      "system.config.ingress.routes={ web: 100% }",
      "faults=[{ at: 2s, rollout: { target: web } }]"
    };

    List<Double> failures = ObservedRun.of(SCENARIO, common).settledFailures();
    assertThat(failures.getLast() - failures.getFirst()).isBetween(7.0, 12.0);
    for (String kept : List.of("keepAlive", "http2")) {
      String edge = "system.config.ingress.edges.web." + kept + "=true";
      assertThat(ObservedRun.of(SCENARIO, common[0], common[1], common[2], edge).settledFailures())
          .isEqualTo(failures);
    }
    for (String fallback : List.of("system.config.ingress.via=kube-proxy", "semantics=6")) {
      assertThat(
              ObservedRun.of(SCENARIO, common[0], common[1], common[2], fallback).settledFailures())
          .isEmpty();
    }
  }

  @Test
  void aServiceOverSeveralDeploymentsSplitsByPodsAndAWeightedRouteByWeights() {
    ObservedRun byPods =
        ObservedRun.of(
            SCENARIO, TWO_VERSIONS, "system.config.routes.api={ backends: [api, next] }");
    ObservedRun byWeights =
        ObservedRun.of(
            SCENARIO, TWO_VERSIONS, "system.config.routes.api={ weights: { api: 1, next: 3 } }");

    assertShare(calls(byPods, "next"), calls(byPods, "web"), 0.2);
    assertShare(calls(byWeights, "next"), calls(byWeights, "web"), 0.75);
    assertThat(calls(byPods, "api") + calls(byPods, "next"))
        .isCloseTo(calls(byPods, "web"), within(2L));
  }

  @Test
  void aBackendWithoutPodsLosesItsWeightButNotTheCallsOfAService() {
    String none = ".next={ replicas: 0 }";
    ObservedRun weighted =
        ObservedRun.of(
            SCENARIO,
            none,
            ".web.edges.api.retries=true",
            "system.config.routes.api={ weights: { api: 70, next: 30 } }");

    assertShare(weighted.settledFailures().size(), calls(weighted, "web"), 0.3);
    assertThat(
            ObservedRun.of(SCENARIO, none, "system.config.routes.api={ backends: [next, api] }")
                .settledFailures())
        .isEmpty();
  }

  @Test
  void aCallerMayReachOneServiceByTwoNames() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            TWO_VERSIONS,
            "system.config.routes.any={ backends: [api, next] }",
            ".web.endpoints.get.calls=[{ parallel: [any, next] }]",
            ".web.edges.any.hedging={ after: 1ms }");

    assertThat(run.settledFailures()).isEmpty();
    assertThat(calls(run, "api") + calls(run, "next")).isCloseTo(2 * calls(run, "web"), within(4L));
  }

  @Test
  void aRouteThatNobodyCallsIsTheEntry() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".next={ endpoints: { get: {} } }",
            "system.config.routes.front={ weights: { web: 9, next: 1 } }");

    assertShare(calls(run, "next"), calls(run, "next") + calls(run, "web"), 0.1);
  }

  @Test
  void aConnectionStaysOnItsPodUntilItsMaximumAge() {
    String route = "system.config.routes.api={ backends: [api, next] }";
    ObservedRun pinned =
        ObservedRun.of(SCENARIO, ".next={ replicas: 4 }", route, ".web.edges.api.http2=true");
    ObservedRun aging =
        ObservedRun.of(
            SCENARIO,
            ".next={ replicas: 4 }",
            route,
            ".web.edges.api.http2={ maxConnectionAge: 1s }");

    assertThat(Math.min(calls(pinned, "api"), calls(pinned, "next"))).isZero();
    assertThat(Math.min(calls(aging, "api"), calls(aging, "next")))
        .isGreaterThan(calls(aging, "web") / 10);
    assertThat(aging.settledFailures()).isEmpty();
  }

  @Test
  void callsAvoidAConnectionThatIsStillOpeningOnceAnotherIsEstablished() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            ".web.replicas=1",
            ".web.edges.api={ http2: true, policy: round-robin, timeout: 1s }",
            "faults=[{ at: 0s, pause: { target: api-1 } }]");

    // Only the first call finds no established connection.
    assertThat(run.edge("web", "api").calls()).isGreaterThan(500);
    assertThat(run.edge("web", "api").failed()).isLessThanOrEqualTo(1);
  }

  @Test
  void connectionsMoveWithoutLossInAGracefulRollout() {
    for (String policy : List.of("random", "round-robin")) {
      ObservedRun run =
          ObservedRun.of(
              SCENARIO,
              ".api.preStop=3s",
              ".web.edges.api={ http2: true, policy: " + policy + " }",
              "faults=[{ at: 2s, rollout: { target: api } }]");

      assertThat(run.times(ServicesFact.RolloutCompleted.class)).hasSize(1);
      assertThat(run.settledFailures()).isEmpty();
    }
  }

  @Test
  void onlyAKeepaliveClosesTheConnectionToASilentPodThatHasLeftTheEndpoints() {
    String[] common = {
      "duration=60s",
      "workload.rate=10/s",
      ".api.readinessProbe.periodSeconds=1",
      "faults=[{ at: 5s, pause: { target: api-1 } }]"
    };
    Function<String, Double> lastFailure =
        http2 ->
            ObservedRun.of(
                    SCENARIO,
                    common[0],
                    common[1],
                    common[2],
                    common[3],
                    ".web.edges.api={ policy: round-robin, timeout: 1s, http2: " + http2 + " }")
                .settledFailures()
                .getLast();

    assertThat(
            lastFailure.apply(
                "{ maxConnectionAge: 10s, keepaliveTime: 10s, keepaliveTimeout: 5s }"))
        .isBetween(8.0, 21.0);
    assertThat(lastFailure.apply("{ keepaliveTime: 10s, keepaliveTimeout: 5s }"))
        .isBetween(18.0, 21.0);
    assertThat(lastFailure.apply("true")).isGreaterThan(55);
  }

  @Test
  void eagerPoolsLeaveNoConnectionForASurgePod() {
    Function<Integer, ObservedRun> withMinimum =
        minimum ->
            ObservedRun.of(
                SCENARIO,
                ".api={ database: { maxConnections: 10, idleTimeout: 1s } }",
                ".web.replicas=2",
                ".web.preStop=5s",
                ".web.edges.api={ connections: 5, minConnections: " + minimum + " }",
                "duration=30s",
                "faults=[{ at: 3s, rollout: { target: web } }]");

    assertThat(withMinimum.apply(5).settledFailures())
        .isNotEmpty()
        .allMatch(time -> time > 3 && time < 20);
    assertThat(withMinimum.apply(0).settledFailures()).isEmpty();
  }

  @Test
  void aBalancingClientFindsNewPodsOnlyAfterTheResolutionInterval() {
    Function<String, List<Double>> failures =
        http2 ->
            ObservedRun.of(
                    SCENARIO,
                    "duration=50s",
                    "workload.rate=10/s",
                    ".api={ replicas: 2, statefulSet: true, preStop: 3s, startupTime: 4s, readinessProbe: { periodSeconds: 1 } }",
                    ".web.edges.api={ policy: round-robin, http2: " + http2 + " }",
                    "faults=[{ at: 2s, rollout: { target: api } }]")
                .settledFailures();

    // The first pod closes its connection at 5 s, before its replacement is ready.
    assertThat(failures.apply("true").getLast()).isBetween(34.0, 36.0);
    assertThat(failures.apply("{ minResolutionInterval: 0s }")).isEmpty();
  }
}
