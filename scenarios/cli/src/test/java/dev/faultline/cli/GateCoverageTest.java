package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gate does not pass if a part of the run that it did not see could decide it. */
@Tag("system")
class GateCoverageTest extends GateScenarios {
  @Test
  void lossesThatBelongToNoFaultLeaveALimitThatTheyMissUndecided() {
    assertThat(run(LATE_READMISSION, "checks=[{ requestsLost: \"< 300\" }]"))
        .startsWith("UNDECIDED")
        .contains("perhaps a late effect", "attributed to no fault");
  }

  @Test
  void requestsLostHoldsIfItDoesWithTheLossesThatBelongToNoFault() {
    assertThat(run(LATE_READMISSION, "checks=[{ requestsLost: \"< 3000\" }]"))
        .startsWith("PASS")
        .isNot(Verdicts.WEAK_PASS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 99% } }",
        "{ availability: { atLeast: 99%, window: 2s } }",
        "{ latency: { p99: \"< 1s\" } }",
        "{ outcomes: { timedOut: \"< 1%\" } }"
      })
  void aBusinessThatOnlyRefusesTestsNothing(String check) {
    assertThat(run(SOLD_OUT, "checks=[" + check + "]"))
        .startsWith("UNDECIDED")
        .contains("none succeeded");
  }

  @Test
  void aHighButSteadyShareOfRefusalsIsJudged() {
    assertThat(
            run(
                SOLD_OUT,
                "faults=[]",
                "system.config.opening=100000",
                "system.config.steps[1].refuses=90%",
                "checks=[{ availability: { atLeast: 95% } }]"))
        .startsWith("PASS");
  }

  @Test
  void harmlessFaultsDoNotDivideTheLossesOfAnEarlierOne() {
    assertThat(
            run(
                FOUR_SERVERS,
                "workload.rate=380/s",
                "recovery=false",
                "faults=[{ at: 5s, for: 3s, pause: { target: b1 } },"
                    + " { every: 2s, from: 9s, for: 20ms, pause: { target: s1 } }]",
                "checks=[{ requestsLost: \"< 2000\" }]"))
        .startsWith("VIOLATION")
        .contains("requests lost to the pause fault at 5s");
  }

  /** Ten clients time out twenty times each. The network alone would lose a tenth of these. */
  @Test
  void theLossesOfAFasterBaselineDoNotExcuseThoseOfBlockedClients() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=20s",
                "system={ protocol: balancer, nodes: { servers: 1, balancers: 0 } }",
                "network={ latency: 1ms, loss: 5%, tcp: false }",
                "workload={ clients: 10, work: 1ms, think: 10ms, timeout: 500ms }",
                "faults=[{ at: 5s, for: 10s, crash: { target: s1 } }]",
                "checks=[{ requestsLost: \"< 150\" }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void slowErrorsBlockAClosedLoopWithoutAnyFault() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=5s",
                "system.config={ errors: { s1: 4% }, errorTime: 900ms }",
                "workload={ clients: 2, work: 2ms }",
                "checks=[{ availability: { atLeast: 98% } }]"))
        .startsWith("UNDECIDED");
  }

  @Test
  void aClosedLoopDoesNotHideOperationsThatJustMissTheLimit() {
    assertThat(
            run(
                FOUR_SERVERS,
                "workload={ clients: 2, work: 10ms }",
                "faults=[{ at: 10s, for: 8s, slow: { target: all, factor: 10x } }]",
                "checks=[{ latency: { p95: \"< 100ms\" } }]"))
        .startsWith("UNDECIDED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeToRecover", "timeToDetect"})
  void aPeakOfLoadBeforeAFaultDoesNotHideItsLosses(String gate) {
    String curve =
        "[{ at: 0s, rate: 100/s }, { at: 6s, rate: 100/s }, { at: 6s, rate: 700/s }, { at: 12s, rate: 700/s }, { at: 12s, rate: 100/s }]";

    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ queue: 3, health: { check: {} } }",
                "workload={ clients: 2, work: 10ms, timeout: 1s, arrivals: { curve: "
                    + curve
                    + " } }",
                "faults=[{ at: 12s, slow: { target: s1, factor: 300x } }]",
                "checks=[{ " + gate + ": \"< 2s\" }]"))
        .startsWith("VIOLATION")
        .doesNotContain("no dip");
  }

  @ParameterizedTest
  @ValueSource(strings = {"timeToRecover", "timeToDetect"})
  void serviceIsNotBackWhileOperationsQueueAtTheirClients(String gate) {
    assertThat(
            run(
                PAIR,
                "duration=12s",
                "system={ protocol: raft, nodes: 3 }",
                "workload={ service: kv, clients: 2, rate: 100/s, mix: { put: 100% }, timeout: 20s }",
                "faults=[{ at: 3s, for: 5s, slow: { target: all, by: 5ms } }]",
                "checks=[{ " + gate + ": \"< 2s\" }]"))
        .startsWith("VIOLATION")
        .contains("the slow fault at 3s");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{ availability: { atLeast: 99% } }", "{ outcomes: { failed: \"< 1%\" } }"})
  void aClosedLoopThatSlowsDownWhileItLosesIsJudgedByTime(String check) {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=12s",
                "system.config={ health: { check: { interval: 200ms } }, errors: { s3..s4: 15% }, routing: { priorities: { s3..s4: 1 } },"
                    + " balancers: { retries: { on: [refused, reset] } } }",
                "network.links=[{ from: b1, to: [s3, s4], latency: 70ms }]",
                "workload={ clients: 4, work: 1ms }",
                "faults=[{ at: 4s, for: 4s, kill: { target: [s1, s2] } }]",
                "checks=[" + check + "]"))
        .startsWith("UNDECIDED")
        .contains("set workload.rate");
  }

  @Test
  void aPeakOfLoadBeforeAFaultDoesNotHideTheLossesAfterIt() {
    String curve =
        "[{ at: 0s, rate: 200/s }, { at: 13s, rate: 200/s }, { at: 13s, rate: 700/s }, { at: 18s, rate: 700/s }, { at: 18s, rate: 200/s }]";

    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ workers: 2, queue: 10, coldStart: 8s, balancers: { retries: { on: [refused, reset] } } }",
                "measure.from=8s",
                "workload={ clients: 2, work: 20ms, timeout: 2s, arrivals: { curve: "
                    + curve
                    + " } }",
                "faults=[{ at: 20s, for: 1s, kill: { target: s1 } }]",
                "checks=[{ requestsLost: \"< 20\" }]"))
        .startsWith("VIOLATION")
        .contains("requests lost to the kill fault");
  }

  @ParameterizedTest
  @CsvSource({
    "1, timeToRecover: \"< 5s\"",
    "2, requestsLost: \"< 40\"",
    "3, requestsLost: \"< 40\""
  })
  void aCanaryThatKeepsFailingIsNoRecovery(int seed, String check) {
    assertThat(
            run(
                FOUR_SERVERS,
                "seed=" + seed,
                "duration=120s",
                "system.nodes.servers=10",
                "system.config.errors={ s1..s10: 0.5% }",
                "system.upgrade.errors={ s1..s10: 15% }",
                "faults=[{ at: 30s, for: 100ms, upgrade: { target: s1 } }]",
                "checks=[{ " + check + " }]"))
        .containsPattern("^VIOLATION|perhaps a late effect");
  }

  @Test
  void aClientWhoseErrorsAreSlowerThanSuccessesCountsByItsTime() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=3s",
                "system.config={ errors: { s1: 2% }, errorTime: 80ms, workers: 4 }",
                "workload={ clients: 2, work: 1ms }",
                "checks=[{ availability: { atLeast: 98% } }]"))
        .startsWith("UNDECIDED")
        .contains("set workload.rate");
  }
}
