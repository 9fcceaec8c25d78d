package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What is charged to a fault, to the load and to the start-up. */
@Tag("system")
class AttributionTest extends GatesFixture {
  private static final String THREE_SERVERS =
      """
      duration: 20s
      system: { protocol: balancer, nodes: { servers: 3, balancers: 1 }, config: { policy: round-robin } }
      workload: { clients: 2, rate: 90/s, work: 10ms, timeout: 500ms }
      """;

  private static final String SLOW_ELECTION =
      """
      duration: 12s
      system: { protocol: raft, nodes: 3, config: { electionTimeout: 1500ms..2s } }
      workload: { service: kv, clients: 3, rate: 40/s, open: unlimited, timeout: 500ms }
      checks: [{ availability: { atLeast: 100% } }, { latency: { max: "< 200ms", window: 4s } }]
      """;

  @Test
  void aLaterFaultLeavesTheFiguresOfOneThatIsStillActive() {
    String health = "system.config.health={ check: true }";
    String crash = "{ at: 2s, crash: { target: s1 } }";
    JsonNode alone = result(THREE_SERVERS, health, "faults=[" + crash + "]").at("/faults/0");
    JsonNode both =
        result(
                THREE_SERVERS,
                health,
                "faults=[" + crash + ", { at: 12s, for: 3s, slow: { target: s2, factor: 4x } }]")
            .get("faults");

    assertThat(alone.get("lost").asInt()).isPositive();
    assertThat(both.get(0).get("lost")).isEqualTo(alone.get("lost"));
    assertThat(both.get(0).get("recoverMillis")).isEqualTo(alone.get("recoverMillis"));
    assertThat(both.get(1).get("lost").asInt()).isPositive();
  }

  @Test
  void aHarmlessFaultIsNotChargedWithTheLossesOfAnEarlierOne() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "faults=[{ at: 2s, crash: { target: s1 } }, { at: 8s, for: 6s, slow: { target: s2, factor: 1.1x } }]")
            .get("faults");

    assertThat(faults.get(0).get("recover").asString()).isEqualTo("never");
    assertThat(faults.get(1).get("recover").asString()).isEqualTo("no dip");
    assertThat(faults.get(1).get("lost").asInt()).isZero();
  }

  @Test
  void twoFaultsAtOnceDivideTheirLosses() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "faults=[{ at: 2s, for: 12s, crash: { target: s1 } }, { at: 6s, for: 4s, crash: { target: s2 } }]");
    int first = result.at("/faults/0/lost").asInt();
    int second = result.at("/faults/1/lost").asInt();

    assertThat(first + second).isEqualTo(result.at("/ledger/timedOut").asInt());
    assertThat((double) first / second).as("12 s and 4 s").isBetween(2.4, 3.6);
  }

  @ParameterizedTest
  @CsvSource({"8s, violation", "10s, pass"})
  void anOutageIsJudgedAcrossTheFaultsThatProlongIt(String limit, String verdict) {
    assertThat(
            verdict(
                THREE_SERVERS,
                "faults=[{ at: 2s, for: 4s, crash: { target: b1 } }, { at: 6s, for: 5s, crash: { target: servers } }]",
                "checks=[{ timeToRecover: '< " + limit + "' }]"))
        .isEqualTo(verdict);
  }

  /** The queue of s1 grows with a tenth of the load, while all other requests are quick. */
  @ParameterizedTest
  @ValueSource(strings = {"8s", "12s"})
  void quickSuccessesAtTheEndAreNoRecovery(String duration) {
    JsonNode result =
        result(
            THREE_SERVERS,
            "duration=" + duration,
            "system.nodes.servers=10",
            "workload={ clients: 2, rate: 900/s, work: 5ms, timeout: 60s }",
            "faults=[{ at: 1s, slow: { target: s1, factor: 25x } }]");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("never");
  }

  @ParameterizedTest
  @CsvSource({
    "queue: 10, 3s, violation",
    "queue: 10, 5s, pass",
    "workers: 1, 6s, violation",
    "workers: 1, 12s, pass"
  })
  void aSpikeOfLoadNeedsRecoveryToo(String config, String limit, String verdict) {
    assertThat(
            verdict(
                THREE_SERVERS,
                "system={ protocol: balancer, nodes: 1, config: { " + config + " } }",
                "workload={ clients: 2, work: 10ms, timeout: 30s, arrivals: { curve: [{ at: 0s, rate: 40/s }, { at: 4s, rate: 40/s },"
                    + " { at: 4s, rate: 180/s }, { at: 8s, rate: 180/s }, { at: 8s, rate: 40/s }] } }",
                "checks=[{ timeToRecover: '< " + limit + "' }]"))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"2s, violation", "4s, pass"})
  void eachSpikeIsTimedOnItsOwn(String limit, String verdict) {
    String curve =
        "[{ at: 0s, rate: 20/s }, { at: 2s, rate: 20/s }, { at: 2s, rate: 200/s }, { at: 5s, rate: 200/s }, { at: 5s, rate: 20/s },"
            + " { at: 16s, rate: 20/s }, { at: 16s, rate: 200/s }, { at: 19s, rate: 200/s }, { at: 19s, rate: 20/s }]";

    assertThat(
            verdict(
                THREE_SERVERS,
                "system={ protocol: balancer, nodes: 1, config: { queue: 4 } }",
                "workload={ clients: 2, work: 10ms, arrivals: { curve: " + curve + " } }",
                "checks=[{ timeToRecover: '< " + limit + "' }]"))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          180/s | 8s  | { at: 4500ms, for: 2500ms, errors: { target: s1 } }
          180/s | 8s  | { at: 5s, for: 200ms, errors: { target: s1 } }
          125/s | 12s | { at: 1s, for: 1s, slow: { target: s1, factor: 1.1x } }
          180/s | 20s | { at: 1s, for: 1s, slow: { target: s1, factor: 1.1x } }
          """)
  void aFaultDoesNotHideTheLossesOfASpike(String rate, String until, String fault) {
    String curve =
        "[{ at: 0s, rate: 40/s }, { at: 4s, rate: 40/s }, { at: 4s, rate: %s }, { at: %s, rate: %s }, { at: %s, rate: 40/s }]"
            .formatted(rate, until, rate, until);

    assertThat(
            verdict(
                THREE_SERVERS,
                "system={ protocol: balancer, nodes: 1, config: { queue: 10 } }",
                "workload={ clients: 2, work: 10ms, arrivals: { curve: " + curve + " } }",
                "faults=[" + fault + "]",
                "checks=[{ timeToRecover: '< 3s' }]"))
        .isEqualTo("violation");
  }

  @Test
  void aBacklogThatOutlastsItsFaultIsNoRecovery() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "system={ protocol: balancer, nodes: 1 }",
            "workload={ clients: 2, rate: 98/s, arrivals: constant, work: 10ms, timeout: 60s }",
            "faults=[{ at: 2s, for: 3s, slow: { target: s1, factor: 4x } }]");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("never");
  }

  @Test
  void aBriefDipDoesNotHideAGrowingBacklog() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "system.config.health={ check: true }",
            "workload={ clients: 2, rate: 230/s, work: 10ms, timeout: 30s }",
            "faults=[{ at: 2s, kill: { target: s1 } }, { at: 18s, for: 200ms, errors: { target: s2 } }]");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("never");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void aHigherButSteadyLatencyIsNoBacklog(int seed) {
    JsonNode result =
        result(
            THREE_SERVERS,
            "seed=" + seed,
            "system.config.workers=1000",
            "workload={ clients: 2, rate: 200/s, work: { exponential: { mean: 20ms } }, timeout: 60s }",
            "faults=[{ at: 2s, for: 12s, slow: { target: servers, factor: 50x } }]");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("no dip");
  }

  @Test
  void lostRequestsThatTheEndCutsOffAreNoBacklog() {
    assertThat(
            verdict(
                THREE_SERVERS,
                "recovery=false",
                "network={ loss: 1%, tcp: false }",
                "workload={ clients: 2, rate: 400/s, work: 1ms, timeout: 10s }",
                "faults=[{ at: 2s, for: 1s, slow: { target: s1, factor: 1.2x } }]",
                "checks=[{ timeToRecover: '< 3s' }]"))
        .isEqualTo("pass");
  }

  @Test
  void aTotalOutageWithinAPartialOneBelongsToItsOwnFault() {
    JsonNode crash =
        result(
                SLOW_ELECTION,
                "system={ protocol: raft, nodes: 3 }",
                "workload.timeout=5s",
                "faults=[{ at: 2s, for: 9s, partition: [[n1, c1], [n2, n3, c2, c3]] }, { at: 5s, for: 2s, crash: { target: n2 } }]")
            .at("/faults/1");

    assertThat(crash.get("recoverMillis").asDouble()).isBetween(2000.0, 3000.0);
  }

  @ParameterizedTest
  @CsvSource({"'', weak", "'for: 2s,', pass"})
  void aFaultThatOutlastsTheRunWithoutADipCausesAWarning(String lasting, String verdict) {
    assertThat(
            verdict(
                THREE_SERVERS,
                "faults=[{ at: 15s, " + lasting + " slow: { target: s1, factor: 1.1x } }]",
                "checks=[{ timeToRecover: '< 30s' }]"))
        .isEqualTo(verdict);
  }

  @Test
  void theStartUpIsReportedOnItsOwn() {
    JsonNode result = result(SLOW_ELECTION);

    assertThat(Verdicts.of(result)).isEqualTo("pass");
    assertThat(result.at("/availability/startUp/untilMillis").asDouble()).isBetween(1500.0, 2500.0);
    assertThat(result.at("/availability/startUp/lost").asInt())
        .isPositive()
        .isEqualTo(result.at("/ledger/timedOut").asInt());
    assertThat(result(SLOW_ELECTION, "duration=4s").at("/uncheckedProblems/0/kind").asString())
        .isEqualTo("longStartUp");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{ at: 0s, for: 10s, clock: { target: n3, jump: 1ms } },"})
  void onlyWhatAFaultAddsToTheStartUpIsMeasured(String harmless) {
    double usual = result(SLOW_ELECTION).at("/availability/startUp/untilMillis").asDouble();
    JsonNode result =
        result(
            SLOW_ELECTION,
            "faults=[" + harmless + "{ at: 1400ms, for: 4s, crash: { target: [n1, n2] } }]");
    JsonNode until = result.at("/availability/startUp/untilMillis");
    JsonNode crash = result.get("faults").get(harmless.isEmpty() ? 0 : 1);

    assertThat(until.asDouble()).as("less at most the timeout").isBetween(usual - 500, usual);
    assertThat(result.at("/availability/outages/0/fromMillis").asDouble())
        .isBetween(until.asDouble(), 1400.0);
    assertThat(crash.get("recoverMillis").asDouble()).isBetween(4000.0, 7000.0);
    assertThat(result.get("faults").findValuesAsString("recover")).containsOnlyOnce("measured");
    assertThat(Verdicts.of(result)).isEqualTo("violation");
  }

  @Test
  void aHarmlessFaultLeavesTheStartUpOfALossyNetwork() {
    String lossy =
        """
        duration: 4s
        system: { protocol: raft, nodes: 3 }
        network: { loss: 5% }
        workload: { service: kv, clients: 3, rate: 200/s, open: unlimited, timeout: 5s }
        """;
    String jump = "faults=[{ at: 0s, for: 1s, clock: { target: n3, jump: 1ms } }]";

    assertThat(result(lossy, jump).at("/availability/startUp"))
        .isNotEmpty()
        .isEqualTo(result(lossy).at("/availability/startUp"));
  }

  @Test
  void faultsInCloseSuccessionLeaveTheRerunsToOverlappingOnes() {
    JsonNode faults =
        result(
                SLOW_ELECTION,
                "system={ protocol: raft, nodes: 3 }",
                "duration=16s",
                "faults=[{ every: 3s, from: 1s, until: 11s, for: 1s, crash: { target: leader } },"
                    + " { every: 3s, from: 2500ms, until: 11s, for: 1s, pause: { target: leader } },"
                    + " { at: 14s, crash: { target: leader } }, { at: 14050ms, clock: { target: all, jump: 1ms } }]")
            .get("faults");

    assertThat(faults.size()).isGreaterThan(7);
    assertThat(faults.get(faults.size() - 1).get("recover").asString()).isEqualTo("no dip");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 0s, for: 8s, partition: [[c1], [n1, n2, n3]] }",
        "{ at: 0s, for: 4900ms, crash: { target: all } }",
        "{ at: 0s, for: 150ms, crash: { target: all } }"
      })
  void theStartUpHidesNoOperationThatAFaultHoldsUp(String fault) {
    assertThat(
            verdict(
                SLOW_ELECTION,
                "system={ protocol: raft, nodes: 3 }",
                "workload={ service: kv, clients: 3, timeout: 20s, think: 50ms }",
                "faults=[" + fault + "]",
                "checks=[{ latency: { max: '< 300ms' } }]"))
        .isEqualTo("violation");
  }

  @Test
  void aWarmUpDoesNotChangeTheOutageOfAFaultInTheStartUp() {
    String crash = "faults=[{ at: 500ms, for: 4s, crash: { target: [n1, n2] } }]";

    assertThat(result(SLOW_ELECTION, crash, "measure.from=3s").at("/faults/0/outages"))
        .hasSize(1)
        .isEqualTo(result(SLOW_ELECTION, crash).at("/faults/0/outages"));
  }

  @Test
  void aLowRateShowsTheStartUpToo() {
    JsonNode result = result(SLOW_ELECTION, "workload.rate=1.5/s", "workload.arrivals=constant");

    assertThat(result.at("/availability/startUp/lost").asInt()).isPositive();
    assertThat(result.at("/availability/share").asDouble()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"480, pass", "481, violation"})
  void theSuccessesOfTheStartUpCountForAMinimum(int minimum, String verdict) {
    assertThat(
            verdict(
                SLOW_ELECTION,
                "workload={ service: kv, clients: 1, rate: 40/s, arrivals: constant, open: unlimited, timeout: 5s }",
                "checks=[{ outcomes: { succeeded: '>= " + minimum + "' } }]"))
        .isEqualTo(verdict);
  }

  /** The partition's dip begins after its end, when the follower returns with a higher term. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rate: 60/s, open: unlimited, timeout: 300ms | { at: 2s, for: 4s, partition: { isolate: follower } } | 6s
          rate: 60/s, open: unlimited, timeout: 300ms | { at: 2s, for: 4s, partition: { isolate: follower } } | 6001ms
          timeout: 20s, think: 10ms                   | { at: 3s, for: 4s, crash: { target: all } }           | 3050ms
          """)
  void aHarmlessFaultRightAfterAnotherTakesNothing(String load, String fault, String time) {
    String scenario =
        """
        duration: 12s
        system: { protocol: raft, nodes: 3, config: { preVote: false, checkQuorum: false, electionTimeout: 600ms..900ms } }
        workload: { service: kv, clients: 3, %s }
        """
            .formatted(load);
    String jump = "{ at: " + time + ", for: 10ms, clock: { target: n1, jump: 1ms } }";
    JsonNode alone = result(scenario, "faults=[" + fault + "]").at("/faults/0");
    JsonNode both = result(scenario, "faults=[" + fault + ", " + jump + "]").get("faults");

    assertThat(alone.get("recoverMillis").asDouble()).isPositive();
    assertThat(both.get(0).get("recoverMillis")).isEqualTo(alone.get("recoverMillis"));
    assertThat(both.get(0).get("lost")).isEqualTo(alone.get("lost"));
    assertThat(both.get(1).get("recoverMillis").asDouble(0)).isZero();
    assertThat(both.get(1).get("lost").asInt()).isZero();
  }

  @Test
  void aHarmlessFaultIsNotChargedWithLaterDuplicates() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "system.config={ workers: 16, balancers: { attemptTimeout: 30ms, retries: { on: [timeout] } } }",
                "faults=[{ at: 2s, for: 7s, clock: { target: s2, jump: 1ms } }, { at: 4s, for: 2s, slow: { target: s1, factor: 5x } }]")
            .get("faults");

    assertThat(faults.get(0).get("executedTwice").asInt()).isZero();
    assertThat(faults.get(1).get("executedTwice").asInt()).isPositive();
  }

  @Test
  void aFaultThatEndsInTheStartUpIsTimedFromItsStart() {
    JsonNode result =
        result(SLOW_ELECTION, "faults=[{ at: 500ms, for: 500ms, crash: { target: all } }]");

    assertThat(result.at("/faults/0/recoverMillis").asDouble())
        .isCloseTo(result.at("/availability/outages/0/toMillis").asDouble() - 500, within(0.01));
  }

  @Test
  void aHarmlessFaultIsNotDetectedThroughAnEarlierCrash() {
    JsonNode faults =
        result(
                SLOW_ELECTION,
                "faults=[{ at: 4s, for: 5s, crash: { target: leader } }, { at: 4100ms, for: 5s, clock: { target: all, jump: 1h } }]")
            .get("faults");

    assertThat(faults.findValuesAsString("detect")).containsExactly("measured", "unnoticed");
  }

  /** The participant is down for 4 s, but a success on the other one ends the outage before. */
  @ParameterizedTest
  @CsvSource({"5/s, 3.5s, weak", "50/s, 3.5s, violation", "5/s, 4.5s, pass"})
  void aRecoveryThatFewOperationsShowCausesAWarning(String rate, String limit, String verdict) {
    String participantDown =
        """
        seed: 8
        duration: 15s
        system: { protocol: two-phase-commit, nodes: 3 }
        workload: { service: txn, clients: 4, open: unlimited, rate: %s, timeout: 3s, keys: { count: 1000 } }
        faults: [{ at: 5s, for: 4s, crash: { target: n2 } }]
        checks: [{ timeToRecover: '< %s' }]
        """;

    assertThat(verdict(participantDown.formatted(rate, limit))).isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "1s"})
  void aHarmlessFaultDoesNotEndTheStartUp(String time) {
    JsonNode result =
        result(SLOW_ELECTION, "faults=[{ at: " + time + ", slow: { target: n1, factor: 1.1x } }]");

    assertThat(Verdicts.of(result)).isEqualTo("pass");
    assertThat(result.at("/availability/outages")).isEmpty();
  }

  @Test
  void aSystemThatServesAtOnceWithoutFaultsHasNoStartUp() {
    JsonNode result = result(THREE_SERVERS, "faults=[{ at: 0s, for: 3s, crash: { target: b1 } }]");

    assertThat(result.get("availability").has("startUp")).isFalse();
    assertThat(result.at("/availability/outages/0/fromMillis").asDouble()).isLessThan(100);
  }

  @Test
  void theClientsOnOneSideOfAPartitionHaveAnOutage() {
    JsonNode outages =
        result(
                SLOW_ELECTION,
                "faults=[{ at: 3s, for: 8s, partition: [[n1, c1, c3], [n2, n3, c2]] }]")
            .at("/availability/outagesBySubject");

    assertThat(outages.valueStream())
        .anySatisfy(outage -> {
          assertThat(outage.get("subject").asString()).isEqualTo("clients c1 c3");
          assertThat(outage.get("toMillis").asDouble()).isGreaterThan(11_000);
        });
  }
}
