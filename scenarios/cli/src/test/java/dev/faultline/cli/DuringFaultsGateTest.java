package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which operations a gate with {@code during: faults} judges. */
@Tag("system")
class DuringFaultsGateTest extends GateScenarios {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 90%, during: faults } }",
        "{ latency: { p90: \"< 200ms\", during: faults } }"
      })
  void theRestOfTheRunDoesNotDiluteAFaultWithoutAnEnd(String check) {
    String[] failover = {
      "duration=40s",
      "workload={ service: kv, clients: 4, rate: 50/s, open: unlimited, timeout: 500ms }",
      "system.config.silence=2s",
      "faults=[{ at: 3s, crash: { target: n1 } }]",
      "checks=[" + check + "]"
    };

    assertThat(run(PAIR, failover)).is(Verdicts.WEAK_PASS).contains("dilutes the figure");
    failover[3] = "faults=[{ at: 3s, for: 35s, crash: { target: n1 } }]";
    assertThat(run(PAIR, failover)).startsWith("PASS");
  }

  @Test
  void aColdStartOfOneServerAmongManyCountsForTheP99OfItsFault() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.nodes.servers=20",
                "system.config={ workers: 4, coldStart: 6s, balancers: { retries: { on: [refused, reset] } } }",
                "workload={ rate: 400/s, work: 20ms, timeout: 5s }",
                "measure.from=10s",
                "faults=[{ at: 15s, for: 1s, stop: { target: s1 } }]",
                "checks=[{ latency: { p99: \"< 90ms\", during: faults } }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void aLaterFaultDoesNotStandInForOneInTheWarmUp() {
    assertThat(
            run(
                FOUR_SERVERS,
                "measure.from=10s",
                "faults=[{ at: 2s, for: 2s, crash: { target: b1 } },"
                    + " { at: 15s, for: 2s, clock: { target: s1, jump: 1ms } }]",
                "checks=[{ availability: { atLeast: 99%, during: faults } }]"))
        .startsWith("UNDECIDED")
        .contains("in the warm-up");
  }

  @Test
  void aSlowRecoveryDoesNotImproveTheAvailabilityDuringAFault() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ coldStart: 6s, queue: 2 }",
                "workload.rate=250/s",
                "measure.from=10s",
                "faults=[{ at: 15s, for: 1s, kill: { target: s1 } }]",
                "checks=[{ availability: { atLeast: 78%, during: faults } }]"))
        .startsWith("VIOLATION")
        .contains("in 15s..16s");
  }

  @Test
  void theFewOperationsOfABriefFaultAreNotJudgedApartFromItsStretch() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=60s",
                "system.config={ coldStart: 6s, queue: 2 }",
                "workload.rate=250/s",
                "measure.from=10s",
                "faults=[{ every: 10s, from: 15s, until: 50s, for: 10ms, kill: { target: s1 } }]",
                "checks=[{ availability: { atLeast: 78%, during: faults } }]"))
        .startsWith("PASS");
  }

  private String withLongRequests(String fault, String retried, String check) {
    return run(
        FOUR_SERVERS,
        "system.config={ workers: 50, balancers: { retries: { on: [" + retried + "] } } }",
        "workload={ clients: 2, rate: 100/s, work: 500ms..1s, timeout: 5s }",
        "faults=[" + fault + "]",
        "checks=[" + check + "]");
  }

  @Test
  void aGateDuringFaultsCoversTheOperationsThatAreOpenAtTheirStart() {
    String kill = "{ at: 10s, for: 3s, kill: { target: s1 } }";

    assertThat(
            withLongRequests(kill, "refused", "{ availability: { atLeast: 99%, during: faults } }"))
        .startsWith("VIOLATION")
        .contains("open at its start");
    assertThat(
            withLongRequests(
                kill, "refused, reset", "{ latency: { max: '< 1.2s', during: faults } }"))
        .startsWith("VIOLATION")
        .contains("open at its start");
  }

  @Test
  void anInterruptedOperationWithoutAnAnswerHasNoKnownLatency() {
    assertThat(
            withLongRequests(
                "{ at: 10s, for: 3s, kill: { target: s1 } }",
                "refused",
                "{ latency: { max: '< 8s', during: faults } }"))
        .startsWith("UNDECIDED")
        .contains("open at its start");
  }

  @Test
  void operationsThatAFaultInterruptsAreNotAlsoUnexplained() {
    String kills = "{ every: 8s, from: 5s, for: 1s, kill: { target: s1 } }";

    assertThat(withLongRequests(kills, "refused", "{ requestsLost: '< 100' }"))
        .startsWith("PASS")
        .doesNotContain("attributed to no fault");
  }
}
