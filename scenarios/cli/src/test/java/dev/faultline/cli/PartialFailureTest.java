package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Harm that leaves some operations succeeding is told from the noise of a healthy system. */
@Tag("system")
class PartialFailureTest {

  /** Three clients of four reach no server for 6 s. */
  private static final String CLIENTS_CUT_OFF =
      """
      duration: 8s
      system: { protocol: balancer, nodes: { servers: 2, balancers: 0 } }
      workload: { clients: 4, work: 10ms, timeout: 20s }
      faults: [{ at: 1s, for: 6s, partition: [[c1, c2, c3], [s1, s2]] }]
      """;

  /** A spike at 5 s is shed. From 8 s on, a third of the requests go to a dead server. */
  private static final String SPIKE_THEN_CRASH =
      """
      duration: 14s
      system: { protocol: balancer, nodes: 3, config: { policy: round-robin, queue: 4 } }
      workload:
        clients: 3
        work: 10ms
        arrivals:
          curve: [{ at: 0s, rate: 90/s }, { at: 5s, rate: 90/s }, { at: 5s, rate: 1200/s },
                  { at: 6s, rate: 1200/s }, { at: 6s, rate: 90/s }]
      faults: [{ at: 8s, crash: { target: s1 } }]
      checks: [{ timeToRecover: "< 1s" }]
      """;

  /** The fault does no harm. */
  private static final String HEALTHY =
      """
      duration: 20s
      system: { protocol: balancer, nodes: 3, config: { workers: 100 } }
      workload: { clients: 3, rate: 100/s, work: 10ms, timeout: 30s }
      faults: [{ at: 3s, slow: { target: s1, factor: 1.1x } }]
      """;

  /** A third of the keys is down for 5 s. */
  private static final String GROUP_DOWN =
      """
      duration: 15s
      system: { protocol: primary-backup, nodes: 6, config: { groups: 3 } }
      workload: { clients: 4, rate: 100/s, open: unlimited, keys: { count: 1000 } }
      faults: [{ at: 5s, for: 5s, crash: { target: group2 } }]
      """;

  @TempDir private Path folder;

  private String run(String scenario, String... settings) {
    return Shell.in(folder).runText(scenario, List.of(), settings).out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ availability: { atLeast: 95% } }",
        "{ latency: { p90: \"< 50ms\", during: faults } }",
        "{ requestsLost: \"< 20\" }"
      })
  void aGateIsUndecidedWhileMostClientsOfAClosedLoopWait(String check) {
    assertThat(run(CLIENTS_CUT_OFF, "checks=[" + check + "]"))
        .startsWith("UNDECIDED")
        .contains("no operation succeeded on clients c1 c2 c3");
  }

  @Test
  void theImpactOfAPartialOutageHasItsShareOfTheLoad() {
    assertThat(run(GROUP_DOWN)).containsPattern("crash .* % +[45][.\\d]* s \\(3\\d %\\)");
  }

  @Test
  void aClosedLoopThatAPartialOutageBlocksGetsAWarning() {
    String loop = "workload={ clients: 8, think: 20ms, timeout: 200ms, keys: { count: 1000 } }";

    assertThat(run(GROUP_DOWN, loop))
        .contains("no operation succeeded on group 2", "the closed loop waited");
  }

  @Test
  void aClosedLoopThatNoFaultHoldsUpPasses() {
    assertThat(
            run(
                CLIENTS_CUT_OFF,
                "faults=[{ at: 1s, slow: { target: s1, factor: 1.1x } }]",
                "checks=[{ availability: { atLeast: 100% } }, { timeToRecover: \"< 1s\" }]"))
        .startsWith("PASS")
        .doesNotContain("closed loop");
  }

  @Test
  void aSpikeBeforeAFaultDoesNotHideItsLosses() {
    assertThat(run(SPIKE_THEN_CRASH)).startsWith("VIOLATION").contains("no recovery");
  }

  @Test
  void lossesInTheWarmUpAreNoBackground() {
    String heavy = "[{ at: 0s, rate: 900/s }, { at: 7s, rate: 900/s }, { at: 7s, rate: 90/s }]";

    assertThat(run(SPIKE_THEN_CRASH, "workload.arrivals.curve=" + heavy, "measure.from=7s"))
        .startsWith("VIOLATION")
        .contains("no recovery");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aRareErrorLongIntoAFaultIsNoDip(int seed) {
    assertThat(
            run(
                HEALTHY,
                "seed=" + seed,
                "system.config.errors={ s1: 0.2% }",
                "checks=[{ timeToRecover: \"< 5s\" }]"))
        .startsWith("PASS");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void theTailOfAHealthySystemIsNoStall(int seed) {
    assertThat(
            run(
                HEALTHY,
                "seed=" + seed,
                "workload.rate=300/s",
                "workload.work={ lognormal: { median: 30ms, p99: 700ms } }",
                "checks=[{ availability: { atLeast: 100% } }]"))
        .startsWith("PASS");
  }

  @Test
  void theBacklogThatAFaultLeavesIsNoRecovery() {
    String backlog =
        """
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 2, rate: 95/s, arrivals: constant, work: 10ms, timeout: 30s }
        faults: [{ at: 4s, for: 2s, slow: { target: s1, factor: 8x } }]
        """;

    assertThat(run(backlog, "checks=[{ timeToRecover: \"< 3s\" }]")).startsWith("VIOLATION");
  }

  @Test
  void latencyDuringAFaultIncludesTheColdStartAfterIt() {
    String coldStart =
        """
        duration: 30s
        system:
          protocol: balancer
          nodes: 2
          config:
            policy: round-robin
            coldStart: 10s
            health: { check: { interval: 100ms, timeout: 50ms } }
        workload: { clients: 2, rate: 80/s, arrivals: constant, work: 10ms, timeout: 1s }
        faults: [{ at: 15s, for: 3s, crash: { target: s1 } }]
        checks: [{ latency: { p90: "< 200ms", during: faults } }]
        """;

    assertThat(run(coldStart, "system.config.coldStart=0s")).startsWith("PASS");
    assertThat(run(coldStart)).startsWith("VIOLATION").containsPattern("in 15s..2[0-9]s");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "faults=[{ at: 0s, for: 5s, pause: { target: s1 } }]",
        "workload.arrivals={ curve: [{ at: 0s, rate: 100/s }, { at: 5s, rate: 100/s },"
            + " { at: 5s, rate: 48/s }] }"
      })
  void anEarlyBacklogDoesNotMakeALateOneUsual(String setting) {
    String overload =
        """
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 1, work: 20ms, timeout: 60s, arrivals: { curve: [{ at: 0s, rate: 70/s }] } }
        checks: [{ availability: { atLeast: 99% } }]
        """;

    assertThat(run(overload, setting)).startsWith("VIOLATION");
  }

  @ParameterizedTest
  @CsvSource({"100, 0%, 30/s", "10, 5%, 60/s"})
  void aServerThatStaysDeadIsNoRecoveryThoughNoSecondStandsOut(
      int servers, String errors, String rate) {
    String dead =
        """
        duration: 120s
        system: { protocol: balancer, nodes: %d, config: { policy: random, errors: { s2..s9: %s } } }
        workload: { clients: 2, rate: %s, work: 5ms, timeout: 300ms }
        faults:
          - { at: 20s, crash: { target: s1 } }
          - { at: 25s, for: 100ms, slow: { target: s2, factor: 1.1x } }
        checks: [{ timeToRecover: "< 20s" }]
        """
            .formatted(servers, errors, rate);

    for (int seed = 1; seed <= 4; seed++) {
      assertThat(run(dead, "seed=" + seed)).containsPattern("(broken|undecided) +timeToRecover");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ p90: \"< 100ms\" }", "{ mean: \"< 60ms\" }"})
  void aClosedLoopDoesNotHideABrownoutBySendingLess(String limit) {
    String check = "checks=[{ latency: " + limit + " }]";
    String brownout = "faults=[{ at: 2s, for: 4s, slow: { target: all, factor: 30x } }]";

    assertThat(run(CLIENTS_CUT_OFF, check, brownout)).startsWith("UNDECIDED");
    assertThat(run(CLIENTS_CUT_OFF, check, "faults=[]")).startsWith("PASS");
  }

  @Test
  void aClosedLoopDoesNotHideTimeoutsInARunWithoutFaults() {
    assertThat(
            run(
                CLIENTS_CUT_OFF,
                "faults=[]",
                "network.loss=0.5%",
                "network.tcp=false",
                "workload.timeout=2s",
                "checks=[{ availability: { atLeast: 95% } }]"))
        .startsWith("UNDECIDED");
  }

  @Test
  void oneSlowRequestLongAfterAFaultIsNoOutage() {
    String request = "{ at: %dms, client: c1, request: { work: %dms } }";
    List<String> operations =
        IntStream.range(0, 40)
            .mapToObj(i -> request.formatted(500 * i, i == 30 ? 300 : 10))
            .toList();
    String listed = "operations=" + operations;

    assertThat(run(HEALTHY, "workload={ clients: 1 }", listed)).contains("no outage", "no dip");
    assertThat(run(HEALTHY, "workload={ clients: 1 }", listed, "faults[0].at=12s"))
        .contains("no outage");
  }

  @Test
  void aPeakOfLoadWithoutAFaultIsDatedAndNoOutage() {
    assertThat(run(SPIKE_THEN_CRASH, "faults=[]", "checks=[balancer]"))
        .containsPattern(
            "degraded +5(\\.0\\d)?–(5\\.9\\d|6) s, without a fault: 7\\d(\\.\\d+)? % lost")
        .contains("no outage");
  }

  @Test
  void aStallIsAnOutageThoughItsBacklogKeepsLatencyAsHigh() {
    assertThat(
            run(
                HEALTHY,
                "system={ protocol: balancer, nodes: 1, config: { workers: 1, queue: 10000 } }",
                "workload={ clients: 2, rate: 98/s, arrivals: constant, work: 10ms, timeout: 20s }",
                "faults=[{ at: 5s, for: 4s, pause: { target: s1 } }]"))
        .containsPattern("outage (4\\.99|5)–9(\\.0\\d)? s");
  }

  @Test
  void aBacklogThatDrainsIsSaidToHaveReturned() {
    assertThat(
            run(
                HEALTHY,
                "system={ protocol: balancer, nodes: 1, config: { workers: 1, queue: 10000 } }",
                "workload={ clients: 2, rate: 50/s, arrivals: constant, work: 10ms, timeout: 20s }",
                "faults=[{ at: 5s, for: 4s, slow: { target: s1, factor: 4x } }]"))
        .containsPattern("it then\\s+returned\\s+to\\s+1\\d(\\.\\d)?\\s+ms");
  }

  @Test
  void anOutageAtALowRateLastsUntilTheNextSuccess() {
    assertThat(
            run(
                HEALTHY,
                "duration=100s",
                "workload={ clients: 1, rate: 0.25/s, arrivals: constant, work: 10ms, timeout: 1s }",
                "faults=[{ at: 19s, for: 40s, pause: { target: all } }]"))
        .containsPattern("outage 20–60\\.\\d+ s");
  }

  @Test
  void aClosedLoopSaysThatItUnderstatesAnOutage() {
    String stall = "faults=[{ at: 1s, for: 2s, pause: { target: all } }]";

    assertThat(run(CLIENTS_CUT_OFF, stall)).contains("a closed loop sends little");
    assertThat(run(CLIENTS_CUT_OFF, stall, "workload.rate=50/s")).doesNotContain("closed loop");
  }

  @Test
  void oneStallLongAfterAFaultIsNoLastingRiseOfLatency() {
    assertThat(
            run(
                """
                duration: 15s
                system: { protocol: primary-backup, nodes: 6, config: { groups: 2, failureTimeout: 2s } }
                workload: { clients: 4, rate: 100/s, open: unlimited, keys: { count: 400 }, timeout: 1s }
                faults: [{ at: 5s, for: 7s, crash: { target: n1 } }]
                """))
        .contains("group 1")
        .doesNotContain("phases");
  }

  @Test
  void retriesThatSteadilySucceedAreSlowAndNotLostAtTheEnd() {
    assertThat(
            run(
                HEALTHY,
                "duration=30s",
                "system.config.balancers={ attemptTimeout: 3s, retries: true }",
                "system.config.policy=random",
                "faults=[{ at: 5s, crash: { target: s1 } }]",
                "system.nodes.servers=20"))
        .contains("availability  100 %", "no outage")
        .doesNotContain("open at the end", "none slow");
  }

  @Test
  void aSecondFaultIsNoTailThoughItsOutageBeginsJustBeforeIt() {
    assertThat(
            run(
                HEALTHY,
                "workload={ clients: 1, rate: 2/s, arrivals: constant, work: 30ms }",
                "faults=[{ at: 3s, for: 1ms, slow: { target: s1, factor: 1.1x } },"
                    + " { at: 15010ms, for: 400ms, pause: { target: all } }]",
                "checks=[{ timeToRecover: \"< 300ms\" }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void aLoadThatExceedsTheCapacityOnlyInItsSecondHalfEndsInAStall() {
    String curve = "[{ at: 0s, rate: 20/s }, { at: 6s, rate: 20/s }, { at: 6s, rate: 900/s }]";

    assertThat(
            run(
                SPIKE_THEN_CRASH,
                "faults=[]",
                "system.config.queue=100000",
                "workload.timeout=60s",
                "workload.arrivals.curve=" + curve,
                "checks=[{ availability: { atLeast: 99% } }]"))
        .startsWith("VIOLATION");
  }
}
