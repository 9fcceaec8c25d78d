package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The time to recover from spikes of load and from backlogs. */
@Tag("system")
class OverloadRecoveryTest extends GatesFixture {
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

  /** Some queued requests time out. The second fault only makes others slow, within the dip. */
  @ParameterizedTest
  @ValueSource(strings = {"", "{ at: 3s, for: 2s, slow: { target: s1, factor: 5x } }"})
  void aRecoveryLastsUntilTheBacklogIsGone(String second) {
    String scenario =
        """
        seed: 14
        duration: 12s
        system: { protocol: balancer, nodes: { servers: 5, balancers: 1 }, config: { policy: round-robin, workers: 4 } }
        workload: { clients: 4, rate: 220/s, timeout: 3s, work: 40ms }
        faults: [{ at: 2s, for: 3700ms, slow: { target: s5, factor: 20x } }, %s]
        """;
    JsonNode first = result(scenario.formatted(second)).at("/faults/0");
    // After the fault, every request to s5 is slow until its queue is empty.
    double drainMillis = 1000 * first.at("/phases/after/slow").asDouble() / (220.0 / 5);

    assertThat(first.get("lost").asInt()).isPositive();
    assertThat(first.get("recoverMillis").asDouble() - 3700)
        .isBetween(0.8 * drainMillis, 1.2 * drainMillis);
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

  /** Two of three operations miss the objective without a fault too. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 82})
  void aDipEndsEvenIfMostOperationsAreSlowAnyway(int seed) {
    JsonNode slow =
        result(
                THREE_SERVERS,
                "seed=" + seed,
                "system.config={ workers: 2 }",
                "workload={ clients: 4, rate: 99/s, work: { exponential: { mean: 40ms } }, timeout: 3s }",
                "slo.latency=30ms",
                "faults=[{ at: 2500ms, for: 2500ms, slow: { target: all, factor: 2x } }]")
            .at("/faults/0");

    assertThat(slow.get("recover").asString()).isEqualTo("measured");
    assertThat(slow.get("recoverMillis").asDouble()).isBetween(2500.0, 8000.0);
  }
}
