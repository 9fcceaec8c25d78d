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
    assertThat(Verdicts.of(result)).as("5 s and 1 s at 90/s").isEqualTo("violation");
  }

  @Test
  void anErrorRateDoesNotHideTheDetectionOfAPartition() {
    JsonNode partition =
        result(
                THREE_SERVERS,
                RETRY_ON_TIMEOUT,
                "system.config.health={ check: true }",
                "faults=[{ at: 1s, for: 12s, errors: { target: servers, share: 5% } }, { at: 4s, for: 8s, partition: { isolate: s1 } }]")
            .at("/faults/1");

    assertThat(partition.get("detect").asString()).isEqualTo("measured");
  }

  /** In these seeds, the run without the crash happens to have few errors before they end. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 6})
  void aCrashAmidRandomErrorsHasTheOutageAndRecoversWhenItEnds(int seed) {
    JsonNode faults =
        result(
                THREE_SERVERS,
                "seed=" + seed,
                "duration=30s",
                "system={ protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { policy: round-robin, workers: 16 } }",
                "workload={ clients: 2, rate: 60/s, arrivals: constant, work: 10ms, timeout: 300ms }",
                "faults=[{ at: 2s, for: 28s, errors: { target: s1, share: 20% } }, { at: 6s, for: 1s, crash: { target: b1 } }]")
            .get("faults");

    assertThat(faults.at("/0").get("outages")).isEmpty();
    assertThat(faults.at("/1").get("outages")).hasSize(1);
    assertThat(faults.at("/1/recover").asString()).isEqualTo("measured");
    assertThat(faults.at("/1/recoverMillis").asDouble()).isBetween(1000.0, 1100.0);
  }

  /** In these seeds, the run without the crash happens to have few errors just after it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 11, 58})
  void aCrashAmidABriefBurstOfErrorsRecoversWhenItEnds(int seed) {
    JsonNode crash =
        result(
                THREE_SERVERS,
                "seed=" + seed,
                "duration=26s",
                "system.config.workers=16",
                "workload={ clients: 2, rate: 60/s, arrivals: constant, work: 10ms, timeout: 2s }",
                "faults=[{ at: 14s, for: 8s, errors: { target: s1, share: 50% } }, { at: 17s, for: 2s, crash: { target: b1 } }]")
            .at("/faults/1");

    assertThat(crash.get("recoverMillis").asDouble()).isBetween(2000.0, 2500.0);
  }

  /** The partition begins 5 ms before the first success after the kill. */
  @Test
  void aLongOutageDoesNotHideABriefOneJustBefore() {
    JsonNode kill =
        result(
                """
                seed: 15001593
                duration: 14s
                system:
                  protocol: saga
                  nodes: 4
                  config:
                    services: [stock, payment, shipping]
                    initialBalance: 100000
                    steps:
                      - { do: reserve, undo: release, at: stock, take: 1 piece, duration: 5ms }
                      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer, duration: 40ms }
                      - { do: ship, at: shipping, pivot: true, duration: 10ms }
                network: { latency: 1ms..5ms, loss: 0.2% }
                workload: { clients: 4, rate: 11/s, open: unlimited, timeout: 1s, service: orders, keys: { count: 500 } }
                faults:
                  - { at: 3918ms, for: 794ms, kill: { target: stock } }
                  - { at: 4968ms, partition: { isolate: stock } }
                """)
            .at("/faults/0");

    assertThat(kill.get("recover").asString()).isEqualTo("cut short");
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
    assertThat(result.toString()).contains("the faults that began in 2s..3s");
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

  /** The first crash has ended when the second begins, but its election has not. */
  @ParameterizedTest
  @ValueSource(strings = {"n3", "all"})
  void aRepeatedFaultWithinADipIsChargedOnlyWithWhatItAdds(String target) {
    String first = "{ at: 4s, for: 100ms, crash: { target: all } }";
    String second = "{ at: 5s, for: 10ms, crash: { target: " + target + " } }";
    JsonNode alone = result(SLOW_ELECTION, "faults=[" + first + "]");
    JsonNode both = result(SLOW_ELECTION, "faults=[" + first + ", " + second + "]");
    int added = both.at("/ledger/timedOut").asInt() - alone.at("/ledger/timedOut").asInt();

    assertThat(both.at("/faults/1/lost").asInt()).isPositive().isEqualTo(added);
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
                "faults=[{ at: 2s, for: 1s, crash: { target: n2 } }, { at: 10s, for: 1s, clock: { target: n2, drift: 1% } }]")
            .get("faults");

    assertThat(faults.get(0).get("untilMillis")).isEqualTo(faults.get(1).get("fromMillis"));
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
