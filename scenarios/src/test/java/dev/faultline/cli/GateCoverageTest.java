package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A gate does not pass on a part of the run that it did not see. */
@Tag("system")
class GateCoverageTest {
  /** Health checks readmit s1 six seconds after its restart, and its cold cache overloads it. */
  private static final String LATE_READMISSION =
      """
      duration: 30s
      system:
        protocol: balancer
        nodes: { servers: 2, balancers: 1 }
        config:
          policy: ring
          queue: 20
          cache: { size: 500, missPenalty: 30ms }
          health: { check: { interval: 1s, timeout: 200ms, unhealthyThreshold: 1, healthyThreshold: 8 } }
          balancers: { attemptTimeout: 900ms, retries: { on: [timeout] } }
      workload: { clients: 2, rate: 200/s, work: 1ms, timeout: 2s, keys: { count: 150 }, mix: { lookup: 100% } }
      measure: { from: 10s }
      faults: [{ at: 14s, for: 2s, crash: { target: s1 } }]
      """;

  /** The customers' money runs out after a few seconds. */
  private static final String SOLD_OUT =
      """
      duration: 12s
      system:
        protocol: saga
        nodes: 3
        config:
          services: [payment, shipping]
          steps:
            - { do: charge, undo: refund, at: payment, take: 10 money, of: customer }
            - { do: ship, at: shipping }
      workload: { service: orders, clients: 4, rate: 50/s, open: unlimited, timeout: 2s }
      faults: [{ at: 8s, crash: { target: shipping } }]
      """;

  private static final String PAIR =
      """
      duration: 6s
      system: { protocol: primary-backup, nodes: { servers: 2, monitors: 3 } }
      workload: { service: kv, clients: 4, rate: 20/s, mix: { put: 100% }, timeout: 2s }
      checks: [{ writesLost: "<= 0" }]
      """;

  private static final String FOUR_SERVERS =
      """
      duration: 30s
      system: { protocol: balancer, nodes: { servers: 4, balancers: 1 } }
      workload: { clients: 2, rate: 100/s, work: 10ms, timeout: 1s }
      """;

  @TempDir private Path folder;

  private String run(String scenario, String... settings) {
    return Shell.in(folder).runText(scenario, List.of(), settings).out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ timeToRecover: \"< 5s\" }",
        "{ requestsLost: \"< 300\" }",
        "{ availability: { atLeast: 40%, during: faults } }"
      })
  void lossesThatBelongToNoFaultAreReportedAndDecideNothing(String check) {
    assertThat(run(LATE_READMISSION, "checks=[" + check + "]"))
        .startsWith("UNDECIDED")
        .contains("perhaps a late effect", "attributed to no fault");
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
                "checks=[{ availability: { atLeast: 99% } }]"))
        .startsWith("PASS");
  }

  @Test
  void theWritesOfAPrimaryThatStartsOverAreLost() {
    assertThat(
            run(
                PAIR,
                "faults=[{ at: 1s, for: 4s, crash: { target: n2 } },"
                    + " { at: 3s, for: 1s, wipe: { target: n1 } }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void aPrimaryThatStartsOverTwiceLosesTheWritesOfBothLogs() {
    String twice =
        "faults=[{ at: 100ms, crash: { target: n2 } }, { at: 2.5s, for: 10ms, wipe: { target: n1 } },"
            + " { at: 5s, for: 10ms, wipe: { target: n1 } }]";

    // Twenty writes a second for five seconds, less those that were open at a wipe.
    assertThat(run(PAIR, twice, "workload.arrivals=constant"))
        .containsPattern("writes lost: (9[0-9]|100),");
  }

  @Test
  void noLostWriteIsNoProofAfterAWipeOrInTheMiddleOfAFailover() {
    String lateCrash = "faults=[{ at: 5.7s, crash: { target: n1 } }]";

    assertThat(run(PAIR, "faults=[{ at: 3s, for: 1s, wipe: { target: n2 } }]"))
        .startsWith("UNDECIDED");
    assertThat(run(PAIR, lateCrash, "recovery=false")).startsWith("UNDECIDED");
    assertThat(run(PAIR, lateCrash)).startsWith("PASS");
  }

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
        .startsWith("UNDECIDED")
        .contains("not back between faults");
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "system.config.balancers.retries=false",
        "system.config.balancers.retries={ on: [timeout] }",
        "faults=[{ at: 5s, for: 10s, partition: { isolate: [s1, s2] } }]"
      })
  void deadServersThatStayInRotationAreNotDetected(String setting) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { outliers: {} }, balancers: { attemptTimeout: 200ms } }",
                "faults=[{ at: 5s, for: 10s, crash: { target: [s1, s2] } }]",
                setting,
                "checks=[{ timeToDetect: \"< 3s\" }]"))
        .startsWith("UNDECIDED")
        .contains("only 1 of the 2 nodes");
  }

  @Test
  void hintsThatAreStrandedAtADeadServerMayBeLost() {
    String stranded =
        """
        duration: 8s
        system: { protocol: primary-backup, nodes: 9, config: { groups: 3, whenUnreachable: diverge } }
        workload: { service: kv, clients: 8, rate: 40/s, mix: { put: 100% }, timeout: 2s }
        faults:
          - { at: 1s, for: 5s, crash: { target: group2 } }
          - { at: 4s, crash: { target: n1 } }
        checks: [{ writesLost: "<= 0" }]
        """;

    assertThat(run(stranded)).startsWith("UNDECIDED").contains("had not reached their servers");
    assertThat(run(stranded, "faults[1].for=1s")).startsWith("PASS");
  }

  @Test
  void toleratedTimeoutsDoNotHideOrdersThatWereSetAside() {
    String check = "checks=[saga, { outcomes: { timedOut: \"< 50%\", setAside: \"<= 0\" } }]";
    String[] stuck = {
      check,
      "faults=[]",
      "duration=4s",
      "workload.timeout=300ms",
      "system.config.opening=100000",
      "system.config.attempts=6",
      "system.config.steps[1].refuses=20%",
      "system.config.steps[0].sticks=50%"
    };

    assertThat(run(SOLD_OUT, stuck)).startsWith("UNDECIDED").contains("may be setAside");
    assertThat(run(SOLD_OUT, check, "faults[0].for=3s", "system.config.opening=100000"))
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
  void theFailoverOfOneShardIsNoProofOfRecovery() {
    assertThat(failoverOfOneShard("5s"))
        .startsWith("UNDECIDED")
        .contains("operations waited up to");
  }

  @ParameterizedTest
  @ValueSource(strings = {"600ms", "1s", "1400ms"})
  void theTimeoutIsNotSubtractedFromTheRecoveryOfOneShard(String timeout) {
    assertThat(failoverOfOneShard(timeout))
        .startsWith("VIOLATION")
        .containsPattern("recovery after 1\\.[4-7]");
  }

  @Test
  void ordersGoOnWhenTheirClientsCrash() {
    assertThat(
            run(
                SOLD_OUT,
                "system.config.opening=100000",
                "workload.timeout=10s",
                "system.config.steps[1].duration=300ms",
                "faults=[{ at: 5s, for: 3s, crash: { target: [shipping, c1, c2, c3, c4] } }]",
                "checks=[{ outcomes: { compensated: \"<= 0\" } }]"))
        .startsWith("UNDECIDED")
        .contains("may be compensated");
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
        .contains("no operation that was due");
  }

  @Test
  void aLateRetryOverALossyLinkIsSeenWithoutAnyFault() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=6s",
                "network={ latency: 100us, loss: 0.1% }",
                "system.config={ workers: 8, clients: { attemptTimeout: 4s, retries: { on: [timeout] } } }",
                "workload={ clients: 4, rate: 10000/s, work: 1ms, timeout: 10s }",
                "checks=[{ executedTwice: \"< 90\" }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void aCrashThatRetriesTurnIntoSlowAnswersHasToBeDetected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 10s, timeout: 1s } },"
                    + " balancers: { attemptTimeout: 500ms, retries: true } }",
                "faults=[{ at: 10s, for: 8s, crash: { target: s1 } }]",
                "checks=[{ timeToDetect: \"< 1s\" }]"))
        .startsWith("VIOLATION");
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
  void serviceIsNotBackWhileItStaysSlow(String limit, String verdict) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config.workers=50",
                "faults=[{ at: 5s, for: 10s, slow: { target: all, factor: 30x } }]",
                "checks=[{ timeToRecover: \"< " + limit + "\" }]"))
        .startsWith(verdict);
  }

  @ParameterizedTest
  @CsvSource({"18s, UNDECIDED", "25s, PASS"})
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
        .startsWith("UNDECIDED")
        .contains("may be due to the partition fault");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network: { from: b1, to: s1, loss: 5% }",
        "network: { to: s1, loss: 5% }",
        "drop: { from: b1, to: s1, message: Call, count: 400 }"
      })
  void aFaultOfLinksIsNotDetectedByTheSuspicionOfAnotherNode(String fault) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 1s, timeout: 500ms } } }",
                "faults=[{ at: 5s, for: 20s, "
                    + fault
                    + " }, { at: 5.5s, for: 3s, kill: { target: s2 } }]",
                "checks=[{ timeToDetect: \"< 4s\" }]"))
        .startsWith("VIOLATION");
  }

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

    assertThat(run(PAIR, failover)).startsWith("UNDECIDED").contains("lasts to the end");
    failover[3] = "faults=[{ at: 3s, for: 35s, crash: { target: n1 } }]";
    assertThat(run(PAIR, failover)).startsWith("PASS");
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
        .startsWith("UNDECIDED")
        .contains("cannot be told")
        .doesNotContain("no dip");
  }

  @ParameterizedTest
  @CsvSource({"0, UNDECIDED", "0%, PASS"})
  void aNumberOfOutcomesDoesNotHoldBesideMoreInTheWarmUp(String limit, String verdict) {
    assertThat(
            run(
                FOUR_SERVERS,
                "measure.from=10s",
                "faults=[{ at: 2s, for: 3s, crash: { target: s1 } }]",
                "checks=[{ outcomes: { timedOut: \"<= " + limit + "\" } }]"))
        .startsWith(verdict);
  }

  @ParameterizedTest
  @CsvSource({"15s, VIOLATION", "0s, UNDECIDED"})
  void aSlowStartDoesNotHideALaterStall(String warmUp, String verdict) {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ coldStart: 10s, health: { check: { interval: 10s, timeout: 3s } } }",
                "workload={ clients: 2, rate: 120/s, work: 20ms, timeout: 10s }",
                "measure.from=" + warmUp,
                "faults=[{ at: 22s, for: 2s, pause: { target: servers } }]",
                "checks=[{ timeToDetect: \"< 1s\" }]"))
        .startsWith(verdict);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.99", "1.0"})
  void aFractionOfOutcomesIsNotTakenForANumber(String limit) {
    Shell.Answer answer =
        Shell.in(folder)
            .runText(
                FOUR_SERVERS,
                List.of(),
                "checks=[{ outcomes: { succeeded: \">= " + limit + "\" } }]");

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("a share such as '>= 99%'").hasLineCount(1);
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
        .startsWith("UNDECIDED")
        .contains("from when they were due");
  }

  @Test
  void oneDeadServerOfVeryManyHasToBeDetected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=12s",
                "system.nodes.servers=250",
                "system.config={ policy: round-robin, health: { check: { interval: 30s } } }",
                "workload.rate=1000/s",
                "faults=[{ at: 5s, crash: { target: s1 } }]",
                "checks=[{ timeToDetect: \"< 2s\" }]"))
        .doesNotStartWith("PASS");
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
  void theObserverOfALinkNeedNotBeSuspected() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config={ health: { check: { interval: 500ms, timeout: 200ms } } }",
                "faults=[{ at: 5s, for: 20s, network: { from: b1, to: s1, loss: 30% } }]",
                "checks=[{ timeToDetect: \"< 5s\" }]"))
        .startsWith("PASS");
  }

  @Test
  void theFirstServerOfAPartitionDoesNotStandForTheOthers() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.nodes.servers=6",
                "system.config={ health: { check: { interval: 4s, timeout: 1s }, outliers: {} } }",
                "workload={ clients: 2, rate: 200/s, work: 10ms, timeout: 300ms }",
                "faults=[{ at: 3s, for: 25s, partition: [[s1, s2, s3], [b1]] }]",
                "checks=[{ timeToDetect: \"< 2s\" }]"))
        .startsWith("UNDECIDED")
        .contains("was suspected only after");
  }

  @Test
  void ordersThatWereNeverSentCannotBeSetAside() {
    assertThat(
            run(
                SOLD_OUT,
                "system.config.opening=100000",
                "workload.rate=10/s",
                "faults=[{ at: 5s, for: 3s, crash: { target: c1 } }]",
                "checks=[{ outcomes: { setAside: \"<= 0\" } }]"))
        .startsWith("PASS");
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
        .contains("a greater share of the clients' time");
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
        .startsWith("UNDECIDED")
        .contains("lost later cannot be told");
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
        .contains("a tenth of their time");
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
        .startsWith("UNDECIDED")
        .containsPattern("perhaps a (lasting|late) effect");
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

  @Test
  void errorsDoNotCountAgainstALimitOnTimeoutsInAClosedLoop() {
    assertThat(
            run(
                FOUR_SERVERS,
                "system.config.errors={ s1..s4: 3% }",
                "workload={ clients: 4, work: 5ms, timeout: 50ms }",
                "faults=[{ at: 10s, for: 20ms, crash: { target: s1 } }]",
                "checks=[{ outcomes: { timedOut: \"< 1%\" } }]"))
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
        .startsWith("UNDECIDED")
        .contains("open at the fault's start");
    assertThat(
            withLongRequests(
                kill, "refused, reset", "{ latency: { max: '< 1.2s', during: faults } }"))
        .startsWith("UNDECIDED")
        .contains("open at the fault's start");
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
                "faults=[{ at: 10s, for: 20s, network: { to: s1, loss: 10% } }]",
                "checks=[{ timeToRecover: \"< 10s\" }]"))
        .startsWith("UNDECIDED")
        .contains("more operations were still lost");
  }

  @Test
  void anInterruptedOperationWithoutAnAnswerHasNoKnownLatency() {
    assertThat(
            withLongRequests(
                "{ at: 10s, for: 3s, kill: { target: s1 } }",
                "refused",
                "{ latency: { max: '< 8s', during: faults } }"))
        .startsWith("UNDECIDED")
        .contains("open at the fault's start");
  }

  @Test
  void operationsThatAFaultInterruptsAreNotAlsoUnexplained() {
    String kills = "{ every: 8s, from: 5s, for: 1s, kill: { target: s1 } }";

    assertThat(withLongRequests(kills, "refused", "{ requestsLost: '< 100' }"))
        .startsWith("PASS")
        .doesNotContain("attributed to no fault");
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
        .contains("a greater share of the clients' time");
  }

  @Test
  void duplicatesMayWaitAtAServerThatIsPausedToTheEnd() {
    String[] paused = {
      "duration=6s",
      "system.config.balancers={ attemptTimeout: 200ms, retries: { on: [timeout] } }",
      "faults=[{ at: 3s, pause: { target: s1 } }]",
      "checks=[{ executedTwice: \"<= 0\" }]",
      "recovery=false"
    };

    assertThat(run(FOUR_SERVERS, paused)).startsWith("UNDECIDED").contains("may hold more back");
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
