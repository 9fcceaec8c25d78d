package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.services.ServicesFact.RolloutCompleted;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.protocols.services.callgraph.SampledTrace;
import dev.faultline.protocols.services.callgraph.Span;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a failure or a delay of one service reaches its callers. */
@Tag("system")
class CallOutcomesTest {

  private static final String CHAIN =
      """
      duration: 20s
      system:
        protocol: services
        config:
          ingress: { routes: { api: 100% } }
          services:
            api: { endpoints: { get: { calls: [middle] } } }
            middle: { endpoints: { get: { calls: [last] } } }
            last: {}
      workload: { clients: 1, rate: 10/s, arrivals: constant, timeout: 5s }
      """;

  private static final String BROKEN = ".middle.endpoints.get.errors=100%";

  @Test
  void aRequiredCallFailsItsRequestAndEndsIt() {
    ObservedRun run = ObservedRun.of(CHAIN, BROKEN, ".api.endpoints.get.calls=[middle, last]");

    assertThat(run.failures()).hasSizeBetween(199, 200);
    assertThat(run.edge("api", "last").calls()).isZero();
  }

  @Test
  void anOptionalCallFailsAlone() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN, BROKEN, ".api.endpoints.get.calls=[{ call: middle, optional: true }]");

    assertThat(run.edge("api", "middle").failed()).isCloseTo(200, within(1L));
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void aFallbackIsCalledOnceForEachFailure() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".middle.endpoints.get.errors=50%",
            ".api.endpoints.get.calls=[{ call: middle, fallback: last }]");

    assertThat(run.edge("api", "last").calls())
        .isPositive()
        .isCloseTo(run.edge("api", "middle").failed(), within(1L));
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void aFallbackHasTheTimeoutOfItsEdgeAndNotThatOfTheCall() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".last.endpoints={ get: { wait: 100ms } }",
            ".api.endpoints.get.calls=[{ call: middle, timeout: 50ms, fallback: last }]");

    assertThat(run.edge("api", "middle").succeeded()).isZero();
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void theFiguresOfAServiceSumTheEdgesIntoIt() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".api.endpoints.get.calls=[{ call: last, optional: true }, middle]",
            ".api.edges={ last: { retries: true } }",
            ".last.endpoints={ get: { errors: 10% } }");

    CallStats direct = run.edge("api", "last");
    CallStats indirect = run.edge("middle", "last");
    CallStats all = run.service("last").calls();
    assertThat(all.calls()).isEqualTo(direct.calls() + indirect.calls());
    assertThat(all.failed()).isEqualTo(direct.failed() + indirect.failed());
    assertThat(all.attempts()).isEqualTo(direct.attempts() + indirect.attempts());
  }

  @Test
  void aFallbackThatFailsTooFailsTheRequest() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".last.endpoints={ get: { errors: 100% } }",
            ".api.endpoints.get.calls=[{ call: middle, fallback: last }]");

    assertThat(run.failures()).hasSizeBetween(199, 200);
  }

  @Test
  void aPropagatedDeadlineStopsCallsThatNobodyWaitsFor() {
    String slow = ".middle.endpoints.get.wait=200ms";

    ObservedRun unaware = ObservedRun.of(CHAIN, slow, ".api.edges={ middle: { timeout: 100ms } }");
    ObservedRun aware =
        ObservedRun.of(
            CHAIN, slow, ".api.edges={ middle: { timeout: 100ms, propagateDeadline: true } }");
    ObservedRun inTime =
        ObservedRun.of(
            CHAIN, slow, ".api.edges={ middle: { timeout: 400ms, propagateDeadline: true } }");

    assertThat(unaware.edge("middle", "last").calls()).isCloseTo(200, within(3L));
    assertThat(aware.edge("middle", "last").calls()).isZero();
    assertThat(inTime.failures()).isEmpty();
  }

  @Test
  void aTimeoutIncludesTheWaitForAConnection() {
    // The second call waits 180ms for the connection, and the third 360ms, which is too long.
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".middle.endpoints.get.wait=280ms",
            ".api.edges={ middle: { connections: 1, timeout: 500ms } }");

    assertThat(run.edge("api", "middle").p99() / 1e6).isBetween(450.0, 500.0);
  }

  @Test
  void aCpuLimitStretchesARequestOverSeveralPeriods() {
    String job =
        """
        duration: 60s
        system:
          protocol: services
          config:
            services:
              api: { endpoints: { get: { cpu: 50ms } } }
        network: { latency: 0s }
        workload: { clients: 1, rate: 1/s, arrivals: constant, timeout: 5s }
        """;

    ObservedRun free = ObservedRun.of(job);
    ObservedRun limited = ObservedRun.of(job, ".api.resources={ limits: { cpu: 100m } }");

    assertThat(free.service("api").calls().p50() / 1e6).isCloseTo(50, within(0.5));
    assertThat(free.service("api").throttledShare()).isZero();
    // Five quotas of 10ms: what is left of one period, three whole ones, and 10ms of the last.
    double millis = limited.result().traffic().latencies().mean() / 1e6;
    assertThat(millis).isBetween(320.0, 420.0);
    assertThat(limited.service("api").throttledShare()).isCloseTo(1 - 50 / millis, within(0.01));
    assertThat(limited.service("api").meanCores())
        .as("half of the limit")
        .isCloseTo(0.05, within(0.002));
  }

  @Test
  void aHedgeThatIsCancelledInTheQueueIsNoErrorOfItsPod() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "duration=3m",
            ".last={ threads: 1, endpoints: { get: { wait: 40ms } } }",
            ".middle.edges.last.hedging={ after: 10ms, attempts: 3 }",
            "system.config.monitoring={ scrape_interval: 10s, evaluation_interval: 10s, alerts: { Errors: { service: last, above: 1%, window: 1m } } }");

    assertThat(run.edge("middle", "last").attempts())
        .isGreaterThan(2 * run.edge("middle", "last").calls());
    assertThat(CallGraphFigures.of(run.result().readings()).orElseThrow().alerts().orElseThrow())
        .isEmpty();
  }

  @Test
  void aDrainingProcessRefusesNewConnectionsWhileItClosesOldOnes() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".api.endpoints.get.calls=[last, middle]",
            ".api.edges={ last: { keepAlive: true } }",
            "system.config.cluster={ endpointPropagation: 500ms }",
            ".last.strategy={ type: Recreate }",
            "duration=10800ms",
            "faults=[{ at: 10s, rollout: { target: last } }]");

    assertThat(run.edge("middle", "last").failed())
        .as("while the old pod is an endpoint")
        .isGreaterThanOrEqualTo(3);
  }

  @Test
  void aNewProcessIgnoresTheResponsesToItsPredecessor() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "duration=6s",
            ".middle.endpoints.get.wait=3s",
            "faults=[{ at: 2s, for: 0s, kill: { target: api } }]");

    assertThat(run.edge("api", "middle").p50()).isGreaterThanOrEqualTo(2_900_000_000L);
  }

  @Test
  void aKeptConnectionOutlastsTheLastEndpoint() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".middle.endpoints={ get: {}, health: { calls: [last] } }",
            ".middle.readinessProbe={ endpoint: health, periodSeconds: 1 }",
            ".api.endpoints.get.calls=[middle/get]",
            ".api.edges={ middle: { keepAlive: true } }",
            "faults=[{ at: 5s, errors: { target: last } }]");

    assertThat(run.service("middle").minReady()).isZero();
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void anExpiredRequestCallsNoFallback() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "system.config.ingress.edges={ api: { timeout: 100ms, propagateDeadline: true } }",
            ".middle.endpoints.get={ wait: 200ms }",
            ".api.endpoints.get.calls=[{ call: middle, fallback: last }]");

    assertThat(run.edge("api", "middle").failed()).isPositive();
    assertThat(run.edge("api", "last").calls()).isZero();
  }

  @Test
  void aRequestThatExpiresInTheQueueUsesNoCpu() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".last={ threads: 1, endpoints: { get: { cpu: 50ms } } }",
            ".middle.edges={ last: { timeout: 300ms, propagateDeadline: true } }",
            "faults=[{ at: 5s, for: 5s, slow: { target: last, factor: 1000x } }]");

    // Working off the 50 expired requests would take until 15s.
    assertThat(run.failures().getLast()).isBetween(9.5, 10.5);
  }

  @Test
  void anIngressThatMissedAChangeOfTheEndpointsAsksAgain() {
    // The second change arrives before the periodic renewal of the watch at 10s.
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".api.replicas=3",
            "system.config.cluster={ endpointPropagation: 100ms }",
            "faults=[{ at: 5500ms, for: 2s, partition: [[clients], [kube-apiserver]] }, { at: 6s, kill: { target: api-1 } }, { at: 8s, kill: { target: api-2 } }]");

    assertThat(run.failures()).isNotEmpty().allMatch(time -> time < 8.5);
  }

  @Test
  void aRestartedHostRoutesToTheCurrentEndpointsAtOnce() {
    // The first pod of middle is long gone. The ingress sees the reboot only from 26s.
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "duration=40s",
            "system.nodes=1",
            "system.config.cluster={ endpointPropagation: 5s }",
            ".middle.preStop=6s",
            "faults=[{ at: 1s, rollout: { target: middle } }, { at: 20s, for: 1s, crash: { target: h1 } }]");

    assertThat(run.failures()).isNotEmpty().noneMatch(time -> time > 23 && time < 25);
  }

  @Test
  void theIngressDividesTheRequestsByTheSharesOfItsRoutes() {
    ObservedRun run = ObservedRun.of(CHAIN, "system.config.ingress.routes={ api: 10%, last: 90% }");

    assertThat((double) run.service("api").calls().calls())
        .isCloseTo(20, within(ObservedRun.binomialMargin(200, 0.1)));
  }

  @Test
  void eachEdgeOfACallerHasItsOwnTimeout() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".last.endpoints={ get: { wait: 100ms } }",
            ".api.endpoints.get.calls=[last, middle]",
            ".api.edges={ middle: { timeout: 50ms } }");

    assertThat(run.edge("api", "last").failed()).isZero();
    assertThat(run.edge("api", "middle").failed()).isCloseTo(200, within(2L));
  }

  @Test
  void aCallCountsAtTheTimeOfItsStart() {
    // The calls of the warm-up time out after it.
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "measure.from=10s",
            ".api.edges={ middle: { timeout: 3s } }",
            "faults=[{ at: 8s, for: 1s, partition: [[api], [middle]] }]");

    assertThat(run.edge("api", "middle").failedPerWindow()).anyMatch(failed -> failed > 0);
    assertThat(run.edge("api", "middle").failed()).isZero();
  }

  @Test
  void aPodMovesItsKeptConnectionsAwayFromADrainingProcess() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".middle.edges={ last: { keepAlive: true } }",
            ".last={ preStop: 5s, endpoints: { get: { wait: 1s } } }",
            "faults=[{ at: 5s, rollout: { target: last } }]");

    assertThat(run.facts(RolloutCompleted.class)).hasSize(1);
    assertThat(run.failures()).isEmpty();
  }

  @Test
  void aCallThatTimesOutWhileItWaitsForAConnectionEndsOnce() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            ".last.endpoints={ get: { wait: 80ms } }",
            ".api.edges={ last: { connections: 1 } }",
            ".api.endpoints.get.calls=[{ parallel: [last, { call: last, timeout: 50ms, optional: true }] }]");

    assertThat(run.edge("api", "last").failed()).isCloseTo(200, within(1L));
    assertThat(run.edge("api", "last").succeeded()).isCloseTo(200, within(1L));
  }

  @Test
  void theSpanOfAHedgeThatLostSaysThatItWasCancelled() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "system.config.traceSampling=100%",
            ".last={ replicas: 2, endpoints: { get: { wait: 40ms } } }",
            ".middle.edges.last.hedging={ after: 10ms, attempts: 2 }");

    assertThat(CallGraphFigures.of(run.result().readings()).orElseThrow().traces())
        .flatMap(SampledTrace::spans)
        .map(Span::error)
        .containsOnly("", "cancelled");
  }

  @Test
  void aParallelStepFailsEvenIfItsLastCallSucceeds() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            BROKEN,
            ".last.endpoints={ get: { wait: 50ms } }",
            ".api.endpoints.get.calls=[{ parallel: [middle, last] }]");

    assertThat(run.edge("api", "last").failed()).isZero();
    assertThat(run.failures()).hasSizeBetween(199, 200);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void aPodAdmitsAsManyRequestsAsItHasThreadsAndPlacesInItsQueue(int queue) {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "workload.rate=1/s",
            ".api.endpoints.get.calls=[{ parallel: [{ call: last, times: 10 }] }]",
            ".last={ threads: 2, queue: " + queue + ", endpoints: { get: { wait: 100ms } } }");
    CallStats calls = run.edge("api", "last");

    assertThat(calls.calls()).isPositive();
    assertThat(calls.succeeded()).isEqualTo(calls.calls() / 10 * (2 + queue));
  }

  @Test
  void theIngressEndsTheOpenRequestsOfAKilledProcessAtOnce() {
    ObservedRun run =
        ObservedRun.of(
            CHAIN,
            "system.config.traceSampling=100%",
            ".api.endpoints.get.wait=1s",
            "faults=[{ at: 5s, for: 0s, kill: { target: api } }]");

    assertThat(CallGraphFigures.of(run.result().readings()).orElseThrow().traces())
        .map(trace -> trace.root().error())
        .contains("connection reset")
        .doesNotContain("timed out");
  }
}
