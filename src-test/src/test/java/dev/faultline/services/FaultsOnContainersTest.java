package dev.faultline.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.callgraph.CallStats;
import dev.faultline.fault.FaultSpan;
import dev.faultline.metrics.PagingReport.FaultPage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that name services and infrastructure nodes, also in awkward combinations. */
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
        ObservedRun.of(SYSTEM, "faults=[{ at: 0s, partition: [[h1], [h2]] }]").edge("api", "db");
    assertThat(calls.succeeded()).isPositive();
    assertThat(calls.failed()).isPositive();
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
    List<FaultPage> pages = run.result().paging().orElseThrow().faults();
    assertThat(pages.getFirst().page()).isPresent();
    assertThat(pages.getLast().page()).isEmpty();
  }
}
