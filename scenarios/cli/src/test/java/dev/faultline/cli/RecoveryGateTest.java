package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code timeToRecover} holds, and when it does not. */
@Tag("system")
class RecoveryGateTest extends GateScenarios {
  @ParameterizedTest
  @ValueSource(strings = {"for: 12s, ", ""})
  void lossesOfTheStartAreNoBackground(String length) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ queue: 10, coldStart: 15s }",
                "workload.rate=300/s",
                "faults=[{ at: 10s, " + length + "crash: { target: s1 } }]",
                "checks=[{ timeToRecover: \"< 5s\" }]"))
        .containsPattern("(broken|undecided) +timeToRecover");
  }

  @Test
  void rareErrorsThatSpareTheSecondsBeforeAFaultAreNoDip() {
    assertThat(
            run(
                FOUR_SERVERS,
                "seed=8",
                "system.config={ workers: 4, errors: { s1..s4: 0.3% } }",
                "workload.clients=6",
                "faults=[{ at: 10s, for: 15s, slow: { target: s1, factor: 1.1x } }]",
                "checks=[{ timeToRecover: \"< 2s\" }]"))
        .startsWith("PASS");
  }

  private String failoverOfOneShard(String timeout) {
    return run(
        PAIR,
        "system={ protocol: primary-backup, nodes: 9, config: { groups: 3, silence: 1500ms } }",
        "workload={ service: kv, clients: 4, rate: 100/s, open: unlimited, keys: { count: 200 } }",
        "workload.timeout=" + timeout,
        "faults=[{ at: 2s, crash: { target: n1 } }]",
        "checks=[{ timeToRecover: \"< 1s\" }]");
  }

  @Test
  void theFailoverOfOneShardIsAnOutageThoughNothingIsLost() {
    assertThat(failoverOfOneShard("5s"))
        .startsWith("VIOLATION")
        .containsPattern("recovery after 1\\.[4-7]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"600ms", "1s", "1400ms"})
  void theTimeoutIsNotSubtractedFromTheRecoveryOfOneShard(String timeout) {
    assertThat(failoverOfOneShard(timeout))
        .startsWith("VIOLATION")
        .containsPattern("recovery after 1\\.[4-7]");
  }

  @Test
  void anOutageThatEndsBecauseNobodyTriesIsNoRecovery() {
    String curve =
        "[{ at: 0s, rate: 50/s }, { at: 6s, rate: 50/s }, { at: 6s, rate: 0/s }, { at: 20s, rate: 0/s }, { at: 20s, rate: 50/s }]";

    assertThat(
            run(
                FOUR_SERVERS,
                "workload={ clients: 2, work: 10ms, timeout: 300ms, arrivals: { curve: "
                    + curve
                    + " } }",
                "faults=[{ at: 5500ms, for: 9s, crash: { target: all } }]",
                "checks=[{ timeToRecover: \"< 2s\" }]"))
        .startsWith("UNDECIDED")
        .contains("no operation was sent around the time limit");
  }

  @Test
  void aHarmlessFaultJustBeforeTheEndDoesNotEndADip() {
    assertThat(
            run(
                FOUR_SERVERS,
                "workload.timeout=50ms",
                "faults=[{ at: 27s, crash: { target: s1 } },"
                    + " { at: 29970ms, clock: { target: s3, jump: 1ms } }]",
                "checks=[{ timeToRecover: \"< 5s\" }]"))
        .startsWith("UNDECIDED")
        .contains("no recovery within");
  }

  @ParameterizedTest
  @CsvSource({"5s, UNDECIDED", "12s, PASS"})
  void aGateIsUndecidedWhileServiceStaysSlow(String limit, String verdict) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config.workers=50",
                "faults=[{ at: 5s, for: 10s, slow: { target: all, factor: 30x } }]",
                "checks=[{ timeToRecover: \"< " + limit + "\" }]"))
        .matches(summary -> Verdicts.of(summary).equals(verdict), verdict);
  }

  @ParameterizedTest
  @CsvSource({"18s, VIOLATION", "25s, PASS"})
  void aHarmlessFaultDoesNotTakeOverDelayedDamage(String limit, String verdict) {
    String cached =
        """
        seed: 2
        duration: 40s
        system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, config: { ttl: 10s } }
        workload: { service: endpoints, clients: 10, rate: 100/s, open: unlimited, mix: { call: 100% } }
        measure: { from: 2s }
        faults:
          - { at: 4s, for: 20s, crash: { target: [n1, n2] } }
          - { at: 7s, for: 100ms, slow: { target: i1, factor: 1.1x } }
        """;

    assertThat(run(cached, "checks=[{ timeToRecover: \"< " + limit + "\" }]")).startsWith(verdict);
  }

  @Test
  void clientsThatCrashBehindAPartitionDoNotSplitItsDip() {
    assertThat(
            run(
                FOUR_SERVERS,
                "workload.clients=4",
                "faults=[{ at: 5s, for: 20s, partition: [[c1], [b1]] },"
                    + " { at: 15s, for: 1s, crash: { target: c1 } }]",
                "checks=[{ timeToRecover: \"< 12s\" }]"))
        .startsWith("VIOLATION")
        .contains("the partition fault at 5s: recovery after");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aLongTailOfLatencyIsNoHang(int seed) {
    assertThat(
            run(
                FOUR_SERVERS,
                "seed=" + seed,
                "system.config={ workers: 16, health: { check: { interval: 1s, timeout: 500ms } } }",
                "workload={ rate: 300/s, work: { lognormal: { median: 50ms, p99: 600ms } }, timeout: 20s }",
                "faults=[{ at: 10s, for: 10s, kill: { target: s1 } }]",
                "checks=[{ timeToRecover: \"< 5s\" }]"))
        .startsWith("PASS");
  }

  @ParameterizedTest
  @ValueSource(strings = {"7.9s", "7s"})
  void theWaitsOfALaterFaultDoNotProlongADip(String at) {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=12s",
                "faults=[{ at: 5s, for: 1.9s, kill: { target: s1 } },"
                    + " { at: "
                    + at
                    + ", for: 800ms, pause: { target: b1 } }]",
                "checks=[{ timeToRecover: \"< 2.5s\" }]"))
        .startsWith("PASS");
  }

  @Test
  void aClosedLoopThatStaysSlowIsJudgedByTime() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=10s",
                "workload={ clients: 4, work: 5ms }",
                "faults=[{ at: 3s, network: { from: [c1, c2, c3], to: b1, latency: 500ms } }]",
                "checks=[{ timeToRecover: \"< 2s\" }]"))
        .startsWith("UNDECIDED")
        .contains("operations took over 100ms");
  }

  @Test
  void twoRetriesSecondsAfterAHarmlessCrashAreNoOutage() {
    assertThat(
            run(
                PAIR,
                "seed=5",
                "duration=20s",
                "system={ protocol: raft, nodes: 3 }",
                "network={ latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1% }",
                "workload={ service: kv, clients: 8, rate: 20/s, timeout: 1s }",
                "faults=[{ at: 10s, crash: { target: follower } }]",
                "checks=[{ timeToRecover: \"< 2s\" }]"))
        .startsWith("PASS")
        .contains("no outage");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4})
  void aMildLossThatLastsIsToldFromSteadyErrors(int seed) {
    assertThat(
            run(
                FOUR_SERVERS,
                "seed=" + seed,
                "duration=40s",
                "system.nodes.servers=5",
                "system.config={ workers: 8, errors: { s1..s5: 2% } }",
                "workload={ clients: 10, rate: 200/s, work: 10ms, timeout: 1s }",
                "network.tcp=false",
                "faults=[{ at: 10s, for: 20s, network: { to: s1, loss: 10% } }]",
                "checks=[{ timeToRecover: \"< 10s\" }]"))
        .startsWith("VIOLATION")
        .containsPattern("recovery after (1[5-9]|2[01])\\.");
  }

  @ParameterizedTest
  @CsvSource({"300x, 0.2/s, 1", "30x, 6/s, 2"})
  void aSlowSuccessIsNoRecoveryWhileOthersWait(String factor, String rate, int seed) {
    String bursts =
        """
        duration: 60s
        system: { protocol: balancer, nodes: 1 }
        slo: { latency: 100ms }
        workload: { clients: 2, open: unlimited, work: 5ms, timeout: 20s, arrivals: { bursts: { on: 1s, off: 9s } } }
        checks: [{ timeToRecover: "< 3s" }]
        """;

    assertThat(
            run(
                bursts,
                "seed=" + seed,
                "workload.rate=" + rate,
                "faults=[{ at: 30s, for: 8s, slow: { target: s1, factor: " + factor + " } }]"))
        .startsWith("UNDECIDED")
        .contains("no operation was sent around the time limit");
  }

  @ParameterizedTest
  @CsvSource({"200s, 10s, UNDECIDED", "119s, 15s, UNDECIDED", "119s, 3s, VIOLATION"})
  void aGoodOperationIsNoRecoveryWhileOthersAreStillSlow(
      String duration, String limit, String verdict) {
    String bursts =
        """
        seed: 4
        system: { protocol: balancer, nodes: 2 }
        slo: { latency: 100ms }
        workload: { clients: 1, rate: 0.3/s, open: unlimited, work: 5ms, timeout: 20s, arrivals: { bursts: { on: 6s, off: 14s } } }
        faults: [{ at: 100s, for: 14s, slow: { target: s1, factor: 400x } }]
        """;

    assertThat(
            run(bursts, "duration=" + duration, "checks=[{ timeToRecover: \"< " + limit + "\" }]"))
        .startsWith(verdict);
  }

  @ParameterizedTest
  @CsvSource({"1s, VIOLATION", "3s, UNDECIDED", "7s, UNDECIDED", "31s, UNDECIDED"})
  void slowOperationsThatOutlastTheLoadShowNoRecovery(String limit, String verdict) {
    String ending =
        """
        duration: 60s
        system: { protocol: balancer, nodes: 1 }
        slo: { latency: 100ms }
        workload:
          clients: 2
          open: unlimited
          work: 5ms
          timeout: 20s
          arrivals: { curve: [{ at: 0s, rate: 5/s }, { at: 31s, rate: 5/s }, { at: 31s, rate: 0/s }] }
        faults: [{ at: 30s, for: 8s, slow: { target: s1, factor: 300x } }]
        """;

    assertThat(run(ending, "checks=[{ timeToRecover: \"< " + limit + "\" }]"))
        .startsWith(verdict)
        .contains("1.67 s or more");
  }

  @ParameterizedTest
  @CsvSource({"1s, VIOLATION, no recovery within", "2.5s, UNDECIDED, when the load ended"})
  void aLoadThatEndsDuringADipShowsNoLateRecovery(String limit, String verdict, String reason) {
    String curve = "[{ at: 0s, rate: 50/s }, { at: 7s, rate: 50/s }, { at: 7s, rate: 0/s }]";

    assertThat(
            run(
                FOUR_SERVERS,
                "workload={ clients: 2, work: 10ms, open: unlimited, timeout: 3s, arrivals: { curve: "
                    + curve
                    + " } }",
                "faults=[{ at: 5s, for: 3s, crash: { target: s1 } }]",
                "checks=[{ timeToRecover: \"< " + limit + "\" }]"))
        .startsWith(verdict)
        .contains(reason);
  }

  @Test
  void aLoadThatPausesUntilTheNextFaultHasNotEnded() {
    String curve =
        "[{ at: 0s, rate: 50/s }, { at: 7s, rate: 50/s }, { at: 7s, rate: 0/s },"
            + " { at: 20s, rate: 0/s }, { at: 20s, rate: 50/s }]";

    assertThat(
            run(
                FOUR_SERVERS,
                "workload={ clients: 2, work: 10ms, open: unlimited, timeout: 3s, arrivals: { curve: "
                    + curve
                    + " } }",
                "faults=[{ at: 5s, for: 3s, crash: { target: s1 } },"
                    + " { at: 15s, for: 1s, crash: { target: s2 } }]",
                "checks=[{ timeToRecover: \"< 2.5s\" }]"))
        .startsWith("UNDECIDED")
        .contains("no operation was sent around the time limit")
        .doesNotContain("the load ended");
  }

  @Test
  void theWaitBeforeAFailbackIsNoTimeToRecover() {
    assertThat(
            run(
                PAIR,
                "duration=15s",
                "workload={ service: kv, clients: 4, rate: 200/s, open: unlimited, timeout: 2s }",
                "faults=[{ at: 3s, for: 4s, crash: { target: n1 } }]",
                "checks=[{ timeToRecover: \"< 2s\" }]"))
        .startsWith("PASS")
        .containsPattern("outages +3.*, 9");
  }
}
