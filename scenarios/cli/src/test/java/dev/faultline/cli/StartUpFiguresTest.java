package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The start-up is reported on its own, and hides nothing that a fault caused. */
@Tag("system")
class StartUpFiguresTest extends GatesFixture {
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

  @Test
  void aFaultThatEndsInTheStartUpIsTimedFromItsStart() {
    JsonNode result =
        result(SLOW_ELECTION, "faults=[{ at: 500ms, for: 500ms, crash: { target: all } }]");

    assertThat(result.at("/faults/0/recoverMillis").asDouble())
        .isCloseTo(result.at("/availability/outages/0/toMillis").asDouble() - 500, within(0.01));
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
  void lossesThatNoStartUpExcusesAreAnOutage() {
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 8, errors: { s1..s2: 99.8% } } }
            workload: { clients: 4, rate: 100/s, work: 5ms }
            checks: [{ timeToRecover: "< 3s" }]
            """);

    assertThat(result.at("/availability/share").asDouble()).isPositive();
    assertThat(result.at("/availability/outages/0/fromMillis").asDouble()).isBetween(1.0, 100.0);
    assertThat(Verdicts.of(result)).startsWith("violation");
  }

  @Test
  void refusalsWhileTheFirstRequestsAreInProgressAreNoOutageFromTheStart() {
    JsonNode result =
        result(
            """
            duration: 5s
            system: { protocol: balancer, nodes: 1, config: { workers: 200, queue: 0 } }
            workload: { clients: 4, work: 500ms, timeout: 5s, arrivals: { curve: [{ at: 0s, rate: 900/s }, { at: 500ms, rate: 900/s }, { at: 600ms, rate: 200/s }] } }
            checks: [{ timeToRecover: "< 400ms" }]
            """);

    assertThat(Verdicts.of(result)).isEqualTo("pass");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{ at: 1s, for: 100ms, clock: { target: s1, drift: 1% } }",
        "{ at: 18s, for: 100ms, clock: { target: s1, drift: 1% } }"
      })
  void rareSuccessesDoNotSplitABurstOfLossesThatNoFaultCaused(String fault) {
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: 1, config: { workers: 80, queue: 0 } }
            workload:
              clients: 4
              work: 3s
              timeout: 20s
              arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 7.9s, rate: 10/s }, { at: 8s, rate: 900/s }, { at: 10.8s, rate: 900/s }, { at: 10.9s, rate: 10/s }] }
            checks: [{ timeToRecover: "< 2s" }]
            faults: [%s]
            """
                .formatted(fault));

    assertThat(Verdicts.of(result)).startsWith("violation");
    JsonNode outages = result.at("/availability/outagesBySubject");
    assertThat(outages).hasSizeGreaterThan(5);
    assertThat(outages.valueStream().mapToLong(outage -> outage.get("lost").asLong()).sum())
        .as("each loss counts for one outage")
        .isEqualTo(result.at("/operations/failed").asLong());
  }

  @ParameterizedTest
  @CsvSource({"15000, 100ms", "15000, 35ms", "8000 9500 11000 12500 14000, 100ms"})
  void laterOutagesDoNotProlongAnOverloadThatARestartEnded(String laterMillis, String objective) {
    String later =
        Stream.of(laterMillis.split(" "))
            .map(at -> ", { at: %sms, for: 400ms, kill: { target: s1 } }".formatted(at))
            .collect(Collectors.joining());
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 10000 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              timeout: 500ms
              arrivals: { curve: [{ at: 0s, rate: 70/s }, { at: 4.9s, rate: 70/s }, { at: 5s, rate: 1500/s }, { at: 5.5s, rate: 1500/s }, { at: 5.6s, rate: 70/s }] }
            slo: { latency: %s }
            checks: [{ timeToRecover: "< 3s" }]
            faults: [{ at: 6s, for: 300ms, kill: { target: s1 } }%s]
            """
                .formatted(objective, later));

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /** The capacity is 100/s. The load exceeds it from 5 s to 13 s, or only at both ends of that. */
  @ParameterizedTest
  @CsvSource({"120/s, 120/s, violation", "150/s, 50/s, pass"})
  void aMildOverloadIsOneDipUnlessServiceRecovers(String peak, String between, String verdict) {
    JsonNode result =
        result(
            """
            duration: 16s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 30 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              timeout: 500ms
              arrivals:
                curve:
                  - { at: 0s, rate: 50/s }
                  - { at: 4.9s, rate: 50/s }
                  - { at: 5s, rate: %2$s }
                  - { at: 8s, rate: %2$s }
                  - { at: 8.1s, rate: %1$s }
                  - { at: 9.9s, rate: %1$s }
                  - { at: 10s, rate: %2$s }
                  - { at: 13s, rate: %2$s }
                  - { at: 13.1s, rate: 50/s }
            checks: [{ timeToRecover: "< 4s" }]
            """
                .formatted(between, peak));

    assertThat(Verdicts.of(result)).startsWith(verdict);
  }

  /** The capacity is 1 000/s. At 880/s, the short queue loses about 3 %. */
  @ParameterizedTest
  @ValueSource(strings = {"880/s", "0.5/s", "0/s"})
  void twoSpikesAreNotOneDipBecauseOfWhatLiesBetweenThem(String between) {
    JsonNode result =
        result(
            """
            duration: 15s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 10, queue: 5 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              arrivals:
                curve:
                  - { at: 0s, rate: 400/s }
                  - { at: 3.9s, rate: 400/s }
                  - { at: 4s, rate: 2000/s }
                  - { at: 5s, rate: 2000/s }
                  - { at: 5.1s, rate: %1$s }
                  - { at: 10.9s, rate: %1$s }
                  - { at: 11s, rate: 2000/s }
                  - { at: 12s, rate: 2000/s }
                  - { at: 12.1s, rate: 400/s }
            checks: [{ timeToRecover: "< 4s" }]
            """
                .formatted(between));

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /** The short queue loses a few operations all the time. */
  @Test
  void twoSecondsWithTheUsualLossesSeparateTwoSpikes() {
    JsonNode result =
        result(
            """
            duration: 20s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 1 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 10ms
              arrivals:
                curve:
                  - { at: 0s, rate: 50/s }
                  - { at: 9.9s, rate: 50/s }
                  - { at: 10s, rate: 400/s }
                  - { at: 11s, rate: 400/s }
                  - { at: 11.1s, rate: 50/s }
                  - { at: 12.9s, rate: 50/s }
                  - { at: 13s, rate: 400/s }
                  - { at: 14s, rate: 400/s }
                  - { at: 14.1s, rate: 50/s }
            checks: [{ timeToRecover: "< 3s" }]
            """);

    assertThat(Verdicts.of(result)).startsWith("pass");
  }

  /** The capacity is 2/s, and the load twice that for 40 s. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void aLongOverloadOfFewOperationsNeverPassesWithoutAWarning(int seed) {
    JsonNode result = slowOverload(seed, "4/s", "< 20s");

    assertThat(Verdicts.of(result) + result.get("diagnostics"))
        .containsPattern("^violation|^undecided|too few to time them as one dip");
  }

  /** With this seed, few operations arrive for over a second at 55 s. */
  @Test
  void aChanceGapInTheLoadDoesNotEndAnOverload() {
    assertThat(Verdicts.of(slowOverload(1, "8/s", "< 30s"))).startsWith("violation");
  }

  /** The capacity is 10/s, and the load exceeds it from 80 s to 140 s. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aSpikeAtItsStartDoesNotShortenAnOverload(int seed) {
    JsonNode result =
        result(
            """
            seed: %d
            duration: 240s
            system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 5 } }
            network: { latency: 1ms, tcp: true }
            workload:
              clients: 4
              open: unlimited
              work: 100ms
              timeout: 10s
              arrivals:
                curve:
                  - { at: 0s, rate: 3/s }
                  - { at: 79.9s, rate: 3/s }
                  - { at: 80s, rate: 1000/s }
                  - { at: 83s, rate: 1000/s }
                  - { at: 83.1s, rate: 14/s }
                  - { at: 140s, rate: 14/s }
                  - { at: 140.1s, rate: 3/s }
            slo: { latency: 5s }
            checks: [{ timeToRecover: "< 30s" }]
            """
                .formatted(seed));

    assertThat(Verdicts.of(result)).startsWith("violation");
  }

  private JsonNode slowOverload(int seed, String rate, String limit) {
    return result(
        """
        seed: %1$d
        duration: 100s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 1, queue: 2 } }
        network: { latency: 1ms, tcp: true }
        workload:
          clients: 4
          open: unlimited
          work: 500ms
          timeout: 10s
          arrivals: { curve: [{ at: 0s, rate: 0.5/s }, { at: 39.9s, rate: 0.5/s }, { at: 40s, rate: %2$s }, { at: 80s, rate: %2$s }, { at: 80.1s, rate: 0.5/s }] }
        slo: { latency: 5s }
        checks: [{ timeToRecover: "%3$s" }]
        """
            .formatted(seed, rate, limit));
  }
}
