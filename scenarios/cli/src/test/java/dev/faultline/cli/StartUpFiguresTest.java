package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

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
}
