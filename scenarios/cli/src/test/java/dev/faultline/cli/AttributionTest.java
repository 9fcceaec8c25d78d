package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What is charged to each fault of a run. */
@Tag("system")
class AttributionTest extends GatesFixture {
  private static final String RETRIES =
      "system.config={ policy: round-robin, workers: 16, balancers: { attemptTimeout: 200ms, retries: { on: [timeout] } } }";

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

  @ParameterizedTest
  @ValueSource(strings = {"6s", "2s"})
  void twoFaultsAtOnceDivideTheirLosses(String start) {
    JsonNode result =
        result(
            THREE_SERVERS,
            "faults=[{ at: 2s, for: 12s, crash: { target: s1 } }, { at: "
                + start
                + ", for: 4s, crash: { target: s2 } }]");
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

  @Test
  void theLossesOfAnEarlierFaultDoNotHideALowErrorRate() {
    String load = "workload={ clients: 2, rate: 300/s, work: 1ms, timeout: 500ms }";
    String errors = "{ at: 8s, for: 10s, errors: { target: s2, share: 2% } }";
    JsonNode alone = result(THREE_SERVERS, load, "faults=[" + errors + "]").at("/faults/0");
    JsonNode later =
        result(
                THREE_SERVERS,
                load,
                "faults=[{ at: 1s, for: 1s, crash: { target: s1 } }, " + errors + "]")
            .at("/faults/1");

    assertThat(alone.get("recoverMillis").asDouble()).isGreaterThan(8000);
    assertThat(later.get("recoverMillis").asDouble(0)).isGreaterThan(8000);
  }

  /** About 24 requests are in progress: 300 a second, for 80 ms each. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1% | { at: 2s, for: 1s, clock: { target: s1, jump: 1ms } }
          0% | { at: 1s, errors: { target: servers, share: 5% } }
          """)
  void aBriefCrashAmidOtherLossesKeepsTheRequestsThatItInterrupted(String loss, String earlier) {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "system.config.workers=64",
                "network={ tcp: false, loss: " + loss + " }",
                "workload={ clients: 2, rate: 300/s, work: 80ms, timeout: 1s }",
                "faults=[" + earlier + ", { at: 6s, for: 1ms, crash: { target: b1 } }]")
            .get("faults");

    assertThat(faults.at("/1/lost").asInt()).isBetween(12, 40);
  }

  @Test
  void aPauseAmidSlowOperationsKeepsItsOutage() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "system.config.workers=64",
                "workload.timeout=10s",
                "faults=[{ at: 2s, for: 14s, network: { latency: 40ms } }, { at: 9s, for: 2s, pause: { target: b1 } }]")
            .get("faults");

    assertThat(faults.at("/0/recover").asString()).isEqualTo("no dip");
    assertThat(faults.at("/1/recoverMillis").asDouble()).isBetween(2000.0, 2300.0);
  }

  @Test
  void aFaultThatProlongsAnOutageHasItsLastLosses() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "faults=[{ at: 2s, for: 5s, crash: { target: servers } }, { at: 2s, for: 6s, crash: { target: b1 } }]",
            "checks=[{ requestsLost: '<= 490' }]");

    assertThat(result.at("/faults/0/recoverMillis").asDouble()).isBetween(5000.0, 5200.0);
    assertThat(result.at("/faults/1/recoverMillis").asDouble()).isBetween(6000.0, 6200.0);
    assertThat(result.at("/faults/0/lost").asInt() + result.at("/faults/1/lost").asInt())
        .isEqualTo(result.at("/ledger/timedOut").asInt());
    assertThat(Verdicts.of(result)).as("5 s and 1 s at 90/s").isEqualTo("weak");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0%", "3%"})
  void laterFaultsLeaveTheDuplicatesOfAPause(String loss) {
    String network = "network={ tcp: false, loss: " + loss + " }";
    String pause = "{ at: 2s, for: 1s, pause: { target: s1 } }";
    String later =
        "{ at: 7s, for: 3s, pause: { target: s2 } }, { at: 8s, for: 1s, slow: { target: s3, factor: 2x } }";
    JsonNode alone = result(THREE_SERVERS, RETRIES, network, "faults=[" + pause + "]");
    JsonNode all = result(THREE_SERVERS, RETRIES, network, "faults=[" + pause + ", " + later + "]");

    assertThat(alone.at("/faults/0/executedTwice").asInt()).as("1 s at 30/s").isBetween(15, 40);
    assertThat(all.at("/faults/0/executedTwice")).isEqualTo(alone.at("/faults/0/executedTwice"));
  }

  @Test
  void anErrorRateDoesNotHideTheDetectionOfAPartition() {
    JsonNode partition =
        result(
                THREE_SERVERS,
                RETRIES,
                "system.config.health={ check: true }",
                "faults=[{ at: 1s, for: 12s, errors: { target: servers, share: 5% } }, { at: 4s, for: 8s, partition: { isolate: s1 } }]")
            .at("/faults/1");

    assertThat(partition.get("detect").asString()).isEqualTo("measured");
  }

  /** In these seeds, the run without the crash happens to have few errors before they end. */
  @ParameterizedTest
  @CsvSource({
    "1, 28s, 20%",
    "3, 28s, 20%",
    "6, 28s, 20%",
    "1, 8s, 50%",
    "2, 8s, 50%",
    "3, 8s, 50%"
  })
  void aCrashAmidRandomErrorsHasTheOutageAndRecoversWhenItEnds(
      int seed, String lasting, String share) {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "seed=" + seed,
                "duration=30s",
                "system={ protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { policy: round-robin, workers: 16 } }",
                "workload={ clients: 2, rate: 60/s, arrivals: constant, work: 10ms, timeout: 300ms }",
                "faults=[{ at: 2s, for: %s, errors: { target: s1, share: %s } }, { at: 6s, for: 1s, crash: { target: b1 } }]"
                    .formatted(lasting, share))
            .get("faults");

    assertThat(faults.at("/0").get("outages")).isEmpty();
    assertThat(faults.at("/1").get("outages")).hasSize(1);
    assertThat(faults.at("/1/recover").asString()).isEqualTo("measured");
    assertThat(faults.at("/1/recoverMillis").asDouble()).isBetween(1000.0, 1100.0);
  }

  @Test
  void aFaultHasOnlyItsOwnPartOfAnOutageThatALaterOneProlongs() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "duration=12s",
            "faults=[{ at: 2s, for: 2s, crash: { target: servers } }, { at: 3s, for: 6s, crash: { target: b1 } }, { at: 7s, for: 1s, clock: { target: s2, drift: 1% } }]",
            "checks=[{ requestsLost: '< 550' }]");

    assertThat(result.at("/faults/0/outages/0/toMillis").asDouble()).isBetween(4000.0, 4200.0);
    assertThat(result.at("/faults/1/outages/0/toMillis").asDouble()).isBetween(9000.0, 9200.0);
    assertThat(result.toString()).contains("those that began in 2s..3s");
  }

  /** Alone, the first fault overloads the other server for as long as nginx excludes its own. */
  @Test
  void aBacklogThatTheNextFaultHidesIsNoPlainPass() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "seed=11001609",
            "duration=14s",
            "system={ protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { policy: round-robin, workers: 4, health: { passive: true } } }",
            "network={ latency: 1ms }",
            "workload={ clients: 4, rate: 128/s, open: unlimited, timeout: 3s, work: 40ms }",
            "faults=[{ at: 3403ms, for: 856ms, stop: { target: s1 } }, { at: 7103ms, for: 3656ms, slow: { target: s2, factor: 20x } }]",
            "checks=[{ timeToRecover: '< 7s' }]");

    assertThat(Verdicts.of(result)).isEqualTo("weak");
    assertThat(result.toString()).contains("lost operations are attributed to no fault");
  }

  @Test
  void aHarmlessFaultDoesNotSplitAnIncident() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "duration=20s",
            "system={ protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { policy: round-robin, workers: 1 } }",
            "workload={ clients: 2, rate: 60/s, arrivals: constant, work: 25ms, timeout: 1s }",
            "faults=[{ at: 2s, for: 10s, slow: { target: s1, factor: 1.8x } }, { at: 2050ms, for: 200ms, clock: { target: s2, drift: 1% } }, { at: 8s, for: 4s, crash: { target: s2 } }]",
            "checks=[{ requestsLost: '< 400' }]");

    assertThat(Verdicts.of(result)).isEqualTo("weak");
    assertThat(result.toString())
        .contains("together lost " + result.at("/ledger/timedOut").asInt());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"clock: { target: s2, drift: 1% }", "slow: { target: s2, factor: 1.01x }"})
  void twoHarmlessFaultsLeaveASlowLinkItsLateDuplicates(String last) {
    JsonNode result =
        result(
            THREE_SERVERS,
            RETRIES,
            "duration=14s",
            "faults=[{ at: 2s, for: 1s, network: { to: s1, latency: 6s } }, { at: 4s, for: 200ms, slow: { target: s2, factor: 1.01x } }, { at: 6s, for: 200ms, "
                + last
                + " }]");

    assertThat(result.get("faults"))
        .extracting(fault -> fault.get("executedTwice").asInt() > 0)
        .containsExactly(true, false, false);
  }

  @Test
  void eachRepetitionKeepsItsLateDuplicatesAmongHarmlessFaults() {
    JsonNode faults =
        result(
                THREE_SERVERS,
                RETRIES,
                "duration=24s",
                "faults=[{ every: 2s, from: 1s, until: 6s, for: 200ms, slow: { target: s2, factor: 1.01x } },"
                    + " { every: 2s, from: 2s, until: 7s, for: 200ms, clock: { target: s2, drift: 1% } },"
                    + " { every: 6s, from: 8s, until: 15s, for: 1s, delay: { to: s1, by: 3s, count: 20 } },"
                    + " { at: 16s, for: 500ms, slow: { target: s2, factor: 1.01x } }]")
            .get("faults");

    assertThat(faults)
        .extracting(fault -> fault.get("executedTwice").asInt())
        .containsExactly(0, 0, 0, 0, 0, 0, 20, 20, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", { at: 4900ms, for: 3s, slow: { target: s3, factor: 2x } }"})
  void aHarmlessFaultLeavesAnEarlierOneItsLateDuplicates(String third) {
    JsonNode faults =
        result(
                THREE_SERVERS,
                RETRIES,
                "faults=[{ at: 2s, for: 1s, delay: { to: s1, by: 3s } }, { at: 4s, for: 500ms, clock: { target: s2, jump: 1ms } }"
                    + third
                    + "]")
            .get("faults");

    assertThat(faults.at("/0/executedTwice").asInt()).isPositive();
    assertThat(faults.at("/1/executedTwice").asInt()).isZero();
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

  /** The first crash has ended when the second begins, but its election has not. */
  @Test
  void aRepeatedFaultWithinADipIsChargedOnlyWithWhatItAdds() {
    String first = "{ at: 4s, for: 100ms, crash: { target: all } }";
    String second = "{ at: 5s, for: 10ms, crash: { target: n3 } }";
    JsonNode alone = result(SLOW_ELECTION, "faults=[" + first + "]");
    JsonNode both = result(SLOW_ELECTION, "faults=[" + first + ", " + second + "]");
    int added = both.at("/ledger/timedOut").asInt() - alone.at("/ledger/timedOut").asInt();

    assertThat(both.at("/faults/1/lost").asInt()).isEqualTo(added);
  }

  @Test
  void aFaultThatSlowsAClosedLoopIsNotChargedWithTheLossesOfTheNetwork() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "network={ tcp: false, loss: 3% }",
            "workload={ clients: 8, think: 10ms, work: 10ms, timeout: 200ms }",
            "faults=[{ at: 5s, for: 10s, slow: { target: servers, factor: 2x } }]");

    assertThat(result.at("/ledger/timedOut").asInt()).isPositive();
    assertThat(result.at("/faults/0/lost").asInt()).isZero();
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
  void aHarmlessFaultEndsTheImpactPeriodOfOneWithoutADip() {
    JsonNode faults =
        result(
                """
                duration: 60s
                system: { protocol: mapreduce }
                workload: { service: jobs, clients: 1 }
                """,
                "faults=[{ at: 2s, for: 1s, crash: { target: n2 } }, { at: 10s, for: 1s, clock: { target: n2, jump: 1ms } }]")
            .get("faults");

    assertThat(faults.get(0).get("untilMillis")).isEqualTo(faults.get(1).get("fromMillis"));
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

  @ParameterizedTest
  @ValueSource(strings = {"crash: { target: leader }", "partition: { isolate: leader }"})
  void aHarmlessFaultIsNotDetectedThroughAnEarlierOne(String effect) {
    JsonNode faults =
        result(
                SLOW_ELECTION,
                "faults=[{ at: 4s, for: 5s, "
                    + effect
                    + " }, { at: 4100ms, for: 5s, clock: { target: all, jump: 1h } }]")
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
