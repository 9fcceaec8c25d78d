package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.services.callgraph.CallStats;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retries, ejections and locality of a mesh proxy. */
@Tag("system")
class MeshOutcomesTest {

  private static final String SCENARIO =
      """
      duration: 20s
      recovery: false
      system:
        protocol: services
        nodes: 4
        config:
          services:
            api: { replicas: 4, podAntiAffinity: kubernetes.io/hostname }
          ingress: { edges: { api: { mesh: true } } }
      network: { latency: 1ms }
      workload: { clients: 1, rate: 20/s, timeout: 30s }
      checks: [services]
      """;

  private static final String EDGE = "system.config.ingress.edges.api";
  private static final String ONE_BAD_POD = "faults=[{ at: 0s, errors: { target: api-1 } }]";

  private static double attemptsPerCall(String... overrides) {
    CallStats calls = ObservedRun.of(SCENARIO, overrides).edge("ingress", "api");
    return (double) calls.attempts() / (double) calls.calls();
  }

  @Test
  void aPodThatIsNotListeningAnswers503WhichByDefaultIsRetriedOnlyForGrpc() {
    for (String fault : List.of("kill: { target: api-1 }", "rollout: { target: api }")) {
      Function<String, List<Double>> failures =
          edge ->
              ObservedRun.of(
                      SCENARIO,
                      "duration=8s",
                      "faults=[{ at: 1s, " + fault + " }]",
                      "system.config.cluster.endpointPropagation=1s",
                      ".api={ replicas: 4, startupTime: 20s, preStop: 20s, minReadySeconds: 20, strategy: { rollingUpdate: { maxUnavailable: 0 } } }",
                      "workload.rate=50/s",
                      EDGE + "=" + edge)
                  .settledFailures();

      assertThat(failures.apply("{ mesh: true }")).as(fault).isNotEmpty();
      assertThat(failures.apply("{ mesh: { retries: { retryOn: 503 } } }")).as(fault).isEmpty();
      assertThat(failures.apply("{ mesh: true, http2: true }")).as(fault).isEmpty();
    }
  }

  @Test
  void aProcessThatDiesDuringACallIsA503AndNoReset() {
    Function<String, List<Double>> failures =
        condition ->
            ObservedRun.of(
                    SCENARIO,
                    "duration=8s",
                    "faults=[{ at: 3s, kill: { target: api-1 } }]",
                    ".api.endpoints.default.wait=1s",
                    EDGE + ".mesh={ retries: { retryOn: " + condition + " } }")
                .settledFailures();

    assertThat(failures.apply("reset")).anyMatch(time -> time < 2.9);
    assertThat(failures.apply("503")).noneMatch(time -> time < 2.9);
  }

  @Test
  void byDefaultItRetriesNoErrorResponses() {
    assertThat(ObservedRun.of(SCENARIO, ONE_BAD_POD).settledFailures()).isNotEmpty();
    assertThat(
            ObservedRun.of(SCENARIO, ONE_BAD_POD, EDGE + ".mesh={ retries: { retryOn: 5xx } }")
                .settledFailures())
        .isEmpty();
  }

  @Test
  void gatewayErrorRetriesAnAttemptThatTimesOutButNoErrorResponse() {
    String edge = EDGE + ".mesh={ retries: { retryOn: gateway-error, perTryTimeout: 100ms } }";
    String hang = "faults=[{ at: 0s, pause: { target: api-1 } }]";

    assertThat(ObservedRun.of(SCENARIO, edge, hang).settledFailures()).isEmpty();
    assertThat(ObservedRun.of(SCENARIO, edge, ONE_BAD_POD).settledFailures()).isNotEmpty();
  }

  /** Istio gives Envoy no retry policy at all for zero attempts. */
  @Test
  void perTryTimeoutAppliesOnlyWithRetries() {
    Function<Integer, List<Double>> failures =
        attempts ->
            ObservedRun.of(
                    SCENARIO,
                    "duration=5s",
                    ".api.endpoints.default.wait=200ms",
                    EDGE + ".mesh={ retries: { perTryTimeout: 50ms, attempts: " + attempts + " } }")
                .settledFailures();

    assertThat(failures.apply(0)).isEmpty();
    assertThat(failures.apply(1)).isNotEmpty();
  }

  @Test
  void itsAttemptsMultiplyWithThoseOfTheApplication() {
    String failing = ".api.endpoints.default.errors=100%";

    assertThat(attemptsPerCall(failing, EDGE + "={ mesh: { retries: { retryOn: 5xx } } }"))
        .isEqualTo(3);
    assertThat(
            attemptsPerCall(
                failing,
                EDGE + "={ retries: { attempts: 2 }, mesh: { retries: { retryOn: 5xx } } }"))
        .isEqualTo(6);
    assertThat(
            attemptsPerCall(
                failing, EDGE + "={ mesh: { retries: { attempts: 0, retryOn: 5xx } } }"))
        .isEqualTo(1);
  }

  @Test
  void aCallWithoutEndpointsFailsAtOnce() {
    ObservedRun run = ObservedRun.of(SCENARIO, ".api.replicas=0", EDGE + ".retries=true");

    assertThat(run.result().history())
        .isNotEmpty()
        .allMatch(operation -> operation.outcome() instanceof Outcome.Failed<?>);
  }

  @Test
  void callsToADeadHostAreRetriedAfterTheConnectTimeoutButNotThoseToAHungProcess() {
    String edge = EDGE + "={ timeout: 3s, mesh: { policy: random, connectTimeout: 1s } }";

    assertThat(
            ObservedRun.of(SCENARIO, edge, "faults=[{ at: 0s, crash: { target: h1 } }]")
                .settledFailures())
        .isEmpty();
    assertThat(
            ObservedRun.of(SCENARIO, edge, "faults=[{ at: 0s, pause: { target: api-1 } }]")
                .settledFailures())
        .isNotEmpty();
    assertThat(attemptsPerCall(edge, ".api.endpoints.default.wait=2s")).isEqualTo(1);
  }

  @Test
  void theConnectTimeoutEndsCallsToAnUnreachablePodWhetherAFaultNamesItOrItsHost() {
    String edge = EDGE + "={ timeout: 3s, mesh: { policy: random, connectTimeout: 1s } }";

    for (String faults :
        List.of(
            "partition: { links: [[c1, h1]] }",
            "partition: { links: [[c1, api-1]] }",
            "partition: { isolate: api-1 }",
            "network: { to: api-1, loss: 100% }",
            "network: { from: api-1, loss: 100% }",
            "pause: { target: h1 }",
            "partition: { isolate: api-1 } }, { at: 0s, pause: { target: api-1 }")) {
      ObservedRun run = ObservedRun.of(SCENARIO, edge, "faults=[{ at: 0s, " + faults + " }]");

      assertThat(run.settledFailures()).as(faults).hasSizeLessThan(10);
      assertThat(run.edge("ingress", "api").attempts())
          .as(faults)
          .isGreaterThan(run.edge("ingress", "api").calls() + 30);
    }
  }

  @Test
  void aPodIsEjectedAfterFiveErrorsForLongerEachTimeIfThePercentageAllowsIt() {
    String edge =
        EDGE + ".outlierDetection={ maxEjectionPercent: 25, interval: 1s, baseEjectionTime: 10s }";
    List<Double> failures =
        ObservedRun.of(SCENARIO, ONE_BAD_POD, edge, "duration=45s").settledFailures();

    assertThat(failures).hasSize(15);
    assertThat(failures.get(5) - failures.get(4)).isBetween(10.0, 12.0);
    assertThat(failures.get(10) - failures.get(9)).isBetween(20.0, 22.0);
    assertThat(
            ObservedRun.of(SCENARIO, ONE_BAD_POD, EDGE + ".outlierDetection=true")
                .settledFailures())
        .hasSizeGreaterThan(50);
  }

  @Test
  void onlyTheProxysOwnTimeoutsCountAgainstAPod() {
    String hang = "faults=[{ at: 0s, pause: { target: api-1 } }]";
    String edge = EDGE + "={ outlierDetection: { maxEjectionPercent: 50 }, ";

    assertThat(
            ObservedRun.of(SCENARIO, hang, edge + "mesh: { policy: round-robin, timeout: 20ms } }")
                .settledFailures())
        .hasSizeBetween(5, 6);
    for (String timeout : List.of("timeout", "attemptTimeout")) {
      assertThat(
              ObservedRun.of(
                      SCENARIO, hang, edge + timeout + ": 20ms, mesh: { policy: round-robin } }")
                  .settledFailures())
          .hasSizeGreaterThan(50);
    }
  }

  @Test
  void consecutiveGatewayErrorsCountsTimeoutsButNoErrorResponses() {
    String edge =
        EDGE
            + "={ mesh: { policy: round-robin, timeout: 20ms }, outlierDetection: { maxEjectionPercent: 50, consecutive5xxErrors: 0, consecutiveGatewayErrors: 3 } }";
    String hang = "faults=[{ at: 0s, pause: { target: api-1 } }]";

    assertThat(ObservedRun.of(SCENARIO, edge, hang).settledFailures()).hasSizeBetween(3, 4);
    assertThat(ObservedRun.of(SCENARIO, edge, ONE_BAD_POD).settledFailures())
        .hasSizeGreaterThan(50);
  }

  @Test
  void outlierDetectionKeepsCallsInTheZoneUntilItsPodsAreEjected() {
    String zones = "network.zones=[a, b]";
    String otherZone = "faults=[{ at: 0s, crash: { target: b } }]";
    String edge = EDGE + "={ outlierDetection: { maxEjectionPercent: 50 }, mesh: { timeout: 20ms";

    assertThat(ObservedRun.of(SCENARIO, zones, otherZone, edge + " } }").settledFailures())
        .isEmpty();
    assertThat(
            ObservedRun.of(SCENARIO, zones, otherZone, edge + ", localityLb: false } }")
                .settledFailures())
        .isNotEmpty();
    assertThat(
            ObservedRun.of(
                    SCENARIO, zones, "faults=[{ at: 0s, crash: { target: a } }]", edge + " } }")
                .settledFailures())
        .hasSizeBetween(10, 12);
  }

  /** With Envoy's overprovisioning factor of 1.4, three of four pods suffice, but two do not. */
  @Test
  void callsSpillIntoAnotherZoneOnlyWhenTheOwnHasTooFewHealthyPods() {
    Function<String, List<Double>> failures =
        hostsOfOwnZone ->
            ObservedRun.of(
                    SCENARIO,
                    "system.nodes=8",
                    "network.zones=[a, b]",
                    ".api.replicas=8",
                    EDGE
                        + "={ outlierDetection: { maxEjectionPercent: 50 }, mesh: { timeout: 20ms } }",
                    "faults=[{ at: 0s, crash: { target: b } }, { at: 0s, crash: { target: "
                        + hostsOfOwnZone
                        + " } }]")
                .settledFailures();

    assertThat(failures.apply("h1")).as("until one pod is ejected").hasSizeBetween(5, 6);
    assertThat(failures.apply("[h1, h3]")).hasSizeGreaterThan(20);
  }

  @Test
  void callsOnAnEstablishedHttp2ConnectionHaveNoConnectTimeout() {
    String crash = "faults=[{ at: 5s, crash: { target: h1 } }]";
    String edge = EDGE + "={ timeout: 3s, mesh: { policy: random, connectTimeout: 1s }";

    assertThat(ObservedRun.of(SCENARIO, crash, edge + " }").settledFailures()).isEmpty();
    assertThat(ObservedRun.of(SCENARIO, crash, edge + ", http2: true }").settledFailures())
        .hasSizeGreaterThan(30);
  }

  private static ObservedRun weighted(String next, String edge) {
    return ObservedRun.of(
        SCENARIO,
        ".next={ endpoints: { default: " + next + " } }",
        "system.config.routes.api={ weights: { api: 3, next: 1 } }",
        EDGE + "=" + edge);
  }

  @Test
  void aRetryOfTheApplicationDrawsTheWeightsAgainButNotOneOfTheProxy() {
    String broken = "{ errors: 100% }";

    assertThat(weighted(broken, "{ mesh: true, retries: { attempts: 4 } }").settledFailures())
        .hasSizeLessThan(10);
    assertThat(weighted(broken, "{ mesh: { retries: { retryOn: 5xx } } }").settledFailures())
        .hasSizeGreaterThan(60);
  }

  @Test
  void theServicesOfAWeightedRouteShareTheApplicationsPool() {
    ObservedRun run = weighted("{ wait: 5s }", "{ mesh: true, connections: 5, timeout: 6s }");

    assertThat(run.edge("ingress", "api").p99() / 1e9).isGreaterThan(1);
  }

  @Test
  void theProxyAnswers503AfterAConnectTimeout() {
    ObservedRun run =
        ObservedRun.of(
            SCENARIO,
            EDGE + ".mesh={ connectTimeout: 1s, retries: { attempts: 0 } }",
            "faults=[{ at: 0s, crash: { target: h1 } }]");

    assertThat(run.result().traffic().serviceLevels().failures(0, Long.MAX_VALUE))
        .map(losses -> losses.reason().describe())
        .contains("failed: HTTP 503 (connect timeout)");
  }

  @Test
  void theClusterLogSaysWhenPodsAreEjectedAndWhenNoneIsLeft() {
    String edge = EDGE + ".outlierDetection.maxEjectionPercent=100";

    assertThat(ObservedRun.of(SCENARIO, ONE_BAD_POD, edge).clusterEvents())
        .anyMatch(text -> text.contains("ejects a pod of"))
        .noneMatch(text -> text.contains("the last pod"));
    assertThat(ObservedRun.of(SCENARIO, ONE_BAD_POD.replaceFirst("-\\d", ""), edge).clusterEvents())
        .anyMatch(text -> text.contains("ejects the last pod of"));
  }
}
