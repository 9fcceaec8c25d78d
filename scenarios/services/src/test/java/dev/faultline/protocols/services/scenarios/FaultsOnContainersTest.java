package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.fault.FaultSpan;
import dev.faultline.protocols.services.ServicesFact.PodScheduled;
import dev.faultline.protocols.services.callgraph.CallStats;
import dev.faultline.protocols.services.metrics.PagingReport;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that name services and infrastructure nodes, also in awkward combinations. */
@Tag("system")
class FaultsOnContainersTest {

  private static final String SYSTEM =
      """
      duration: 60s
      recovery: false
      workload: { clients: 1, rate: 10/s }
      system:
        protocol: services
        nodes: 2
        config:
          services:
            api: { replicas: 2, endpoints: { get: { calls: [db] } } }
            db: {}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"[[h1, h2], [db]]", "[[db], [h1, h2]]", "{ split: db }", "[[api], [db]]"})
  void aPartitionThatNamesAServiceAlsoCutsItFromPodsOnItsOwnHost(String cut) {
    CallStats calls =
        ObservedRun.of(SYSTEM, "faults=[{ at: 0s, partition: " + cut + " }]").edge("api", "db");
    assertThat(calls.calls()).isPositive();
    assertThat(calls.succeeded()).isZero();
  }

  @Test
  void aPartitionOfHostsSparesTheCallsInsideOne() {
    CallStats calls =
        ObservedRun.of(SYSTEM, "faults=[{ at: 0s, partition: { links: [[h1, h2]] } }]")
            .edge("api", "db");
    assertThat(calls.succeeded()).isPositive();
    assertThat(calls.failed()).isPositive();
  }

  @Test
  void overlappingErrorFaultsFailRequestsIndependently() {
    String half = "{ at: 0s, errors: { target: db, share: 50% } }";
    CallStats calls =
        ObservedRun.of(SYSTEM, "faults=[" + half + ", " + half + "]").edge("api", "db");
    assertThat((double) calls.failed())
        .isCloseTo(
            0.75 * calls.calls(), within(ObservedRun.binomialMargin((double) calls.calls(), 0.75)));
  }

  @Test
  void aFaultOfAServiceSparesThePodsThatAreCreatedAfterItsEnd() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            ".db.preStop=5s",
            "faults=[{ at: 5s, for: 5s, errors: { target: db } }, { at: 20s, rollout: { target: db } }]");
    assertThat(run.failures()).isNotEmpty().allMatch(time -> time < 10);
  }

  @Test
  void pausingAPodWithoutAProcessHasNoEffect() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "faults=[{ at: 10s, kill: { target: db } }, { at: 15s, for: 1s, pause: { target: db } }]");
    assertThat(run.result().faults())
        .extracting(FaultSpan::skipped)
        .containsExactly("", "no process was running");
  }

  @Test
  void callsThatFindNoEndpointDoNotLowerTheAttemptsPerCall() {
    CallStats calls =
        ObservedRun.of(SYSTEM, "faults=[{ at: 10s, kill: { target: db } }]").edge("api", "db");
    assertThat(calls.failed()).isGreaterThan(calls.calls() / 2);
    assertThat(calls.attempts()).isEqualTo(calls.calls());
  }

  @Test
  void anAlertEndsWithItsMonitorAndIsNoPageForALaterFault() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "duration=20m",
            "system.config.monitoring={ alerts: { Errors: { above: 20% } } }",
            "faults=[{ at: 1m, for: 3m, errors: { target: api } },"
                + " { at: 4m, for: 10s, crash: { target: monitoring } },"
                + " { at: 15m, for: 1m, errors: { target: api, share: 5% } }]");
    List<FaultPage> pages = PagingReport.of(run.result().ending()).orElseThrow().faults();
    assertThat(pages.getFirst().page()).isPresent();
    assertThat(pages.getLast().page()).isEmpty();
  }

  @Test
  void theLatencyOfAnEdgeDoesNotDependOnTheClockOfItsCaller() {
    CallStats calls =
        ObservedRun.of(
                SYSTEM,
                ".db.endpoints={ get: { wait: 100ms } }",
                "faults=[{ at: 0s, clock: { target: api, drift: 50% } }]")
            .edge("api", "db");

    assertThat(calls.p50() / 1e6).isBetween(100.0, 110.0);
  }

  /** A clock that is 50 % fast shortens the wait of 300 ms to 200 ms. */
  @ParameterizedTest
  @CsvSource({
    "h1, db, 3s, 9s, 300",
    "db, h1, 3s, 9s, 300",
    "h1, db, 3s, 99s, 200",
    "db, h1, 99s, 3s, 200"
  })
  void driftFaultsOnAHostAndItsPodEndIndependently(
      String first, String second, String firstLasts, String secondLasts, double millis) {
    String fault = "{ at: %s, for: %s, clock: { target: %s, drift: 50%% } }";
    CallStats calls =
        ObservedRun.of(
                SYSTEM,
                "system.nodes=1",
                ".db.endpoints={ get: { wait: 300ms } }",
                "faults=["
                    + String.format(Locale.ROOT, fault, "1s", firstLasts, first)
                    + ", "
                    + String.format(Locale.ROOT, fault, "2s", secondLasts, second)
                    + "]")
            .edge("api", "db");

    assertThat(calls.p50() / 1e6).isCloseTo(millis, within(15.0));
  }

  /**
   * The pause starts at each step of the drain, so that a new pod can be the host's first event.
   */
  @ParameterizedTest
  @ValueSource(ints = {6050, 6100, 6150, 6200, 6250, 6300, 6350})
  void podsThatAHostCreatesWhenItResumesAreNotResumedWithIt(int pauseMillis) {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "system.config.services={ api: { replicas: 2 } }",
            "workload.timeout=1s",
            "faults=[{ at: "
                + pauseMillis
                + "ms, for: 5s, pause: { target: h1 } },"
                + " { at: 6s, drain: { target: h2 } },"
                + " { at: 40s, for: 10s, pause: { target: h1 } }]");

    // Both pods are on h1 by then, so the second pause stops every request.
    assertThat(run.failures()).filteredOn(time -> time > 39).hasSizeGreaterThan(75);
  }

  @Test
  void aSlowdownOfAHostSparesThePodsThatAreCreatedAfterItsEnd() {
    CallStats calls =
        ObservedRun.of(
                SYSTEM,
                "system.nodes=1",
                ".db.endpoints={ get: { cpu: 10ms } }",
                "faults=[{ at: 1s, for: 1s, slow: { target: h1, factor: 5x } }, { at: 5s, rollout: { target: db } }]")
            .edge("api", "db");

    assertThat(calls.p50() / 1e6).isBetween(10.0, 15.0);
  }

  @Test
  void aOneWayCutToAServiceAlsoStopsThePodsOnItsOwnHost() {
    CallStats calls =
        ObservedRun.of(
                SYSTEM, "faults=[{ at: 0s, partition: { oneWay: { from: [h1, h2], to: db } } }]")
            .edge("api", "db");

    assertThat(calls.calls()).isPositive();
    assertThat(calls.succeeded()).isZero();
  }

  @Test
  void restartsInTheWarmUpAreNotCounted() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "measure.from=10s",
            "faults=[{ at: 5s, for: 0s, kill: { target: api-1 } }, { at: 15s, for: 0s, kill: { target: api-2 } }]");

    assertThat(run.service("api").restarts()).isOne();
  }

  @Test
  void theEndOfAnErrorFaultLeavesAnOverlappingOneInEffect() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "faults=[{ at: 5s, for: 5s, errors: { target: db } }, { at: 8s, for: 12s, errors: { target: db } }]");

    assertThat(run.failures().getLast()).isBetween(19.0, 20.0);
  }

  @Test
  void aHostStaysCordonedUntilItsLastDrainHasEnded() {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "faults=[{ at: 5s, for: 10s, drain: { target: hosts } }, { at: 10s, for: 30s, drain: { target: hosts } }]");

    assertThat(run.times(PodScheduled.class).getFirst()).isBetween(40.0, 41.0);
  }

  @ParameterizedTest
  @CsvSource({"8s, 1", "40s, 2"})
  void theRangeOfReadyPodsStartsWithTheCountAtTheEndOfTheWarmUp(String from, int lowest) {
    ObservedRun run =
        ObservedRun.of(
            SYSTEM,
            "measure.from=" + from,
            "faults=[{ at: 5s, for: 5s, kill: { target: api-1 } }]");

    assertThat(run.service("api").minReady()).isEqualTo(lowest);
    assertThat(run.service("api").maxReady()).isEqualTo(2);
  }
}
