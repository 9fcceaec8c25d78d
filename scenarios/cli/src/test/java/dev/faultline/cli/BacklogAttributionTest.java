package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What is charged to a fault that overloads a server, and to a second fault amid that backlog. */
@Tag("system")
class BacklogAttributionTest extends GatesFixture {
  /** nginx excludes s1 for 10 s after it stops, and s2 serves only 100 requests a second. */
  private JsonNode overload(int seed, int rate, String timeout, String faults, String... settings) {
    return result(
        """
        seed: %s
        duration: 24s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 4, health: { passive: true } } }
        network: { latency: 1ms }
        workload: { clients: 4, rate: %s/s, work: 40ms, timeout: %s }
        faults: [%s]
        """
            .formatted(seed, rate, timeout, faults),
        settings);
  }

  private static String stop(String server, int atMillis, int forMillis) {
    return "{ at: %sms, for: %sms, stop: { target: %s } }".formatted(atMillis, forMillis, server);
  }

  private static void assertThatAllLossesAreCharged(JsonNode result) {
    assertThatLossesAreCharged(result, 95);
  }

  private static void assertThatLossesAreCharged(JsonNode result, int leastPercent) {
    JsonNode ledger = result.get("ledger");
    int lost =
        ledger.get("failed").asInt()
            + ledger.get("timedOut").asInt()
            + ledger.get("openAtEnd").asInt();

    assertThat(
            result.get("faults").valueStream().mapToInt(fault -> fault.get("lost").asInt()).sum())
        .isBetween(lost * leastPercent / 100, lost);
  }

  @Test
  void aBacklogThatTheNextFaultTurnsIntoLossesIsNoRecovery() {
    JsonNode result =
        overload(
            11_001_609,
            128,
            "3s",
            stop("s1", 3403, 856)
                + ", { at: 7103ms, for: 3656ms, slow: { target: s2, factor: 20x } }",
            "duration=14s",
            "checks=[{ timeToRecover: '< 7s' }]");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("cut short");
    assertThat(Verdicts.of(result)).as("from 3.4 s to 13.5 s").isEqualTo("violation");
    assertThatAllLossesAreCharged(result);
  }

  /** A repetition gets no rerun for its own sake. */
  @Test
  void aBacklogThatARepetitionInterruptsIsNoRecovery() {
    JsonNode result =
        overload(
            12_000_077,
            130,
            "4s",
            stop("s1", 3000, 760) + ", " + stop("s2", 4887, 875),
            "duration=14s");

    assertThat(result.at("/faults/0/recover").asString()).isEqualTo("cut short");
  }

  @Test
  void aFaultThatWasCutShortKeepsItsLaterDips() {
    JsonNode result =
        overload(
            13,
            282,
            "3s",
            stop("s1", 3000, 642) + ", " + stop("s2", 4634, 2247),
            "system.nodes.servers=3",
            "network={}");

    assertThat(result.at("/faults/0/lost").asInt()).isGreaterThan(3000);
    assertThatAllLossesAreCharged(result);
  }

  /** The first fault alone loses less while the second lasts, and more afterwards. */
  @Test
  void lossesThatTheSecondFaultAddsAreNotChargedToTheFirstToo() {
    JsonNode result =
        overload(
            5,
            135,
            "3s",
            stop("s1", 3000, 291) + ", { at: 9942ms, for: 1050ms, kill: { target: s2 } }",
            "network={}");

    assertThatAllLossesAreCharged(result);
  }

  /** After the pause, nginx excludes s2, so that the queue of s1 grows until the end. */
  @ParameterizedTest
  @CsvSource({"12000034, 116, 3s, 635, 10202, 1529", "12000699, 124, 4s, 704, 6510, 2462"})
  void aSecondBacklogBelowThePeakOfTheFirstIsNoRecovery(
      int seed, int rate, String timeout, int stopFor, int pauseAt, int pauseFor) {
    String pause = "{ at: %sms, for: %sms, pause: { target: s2 } }".formatted(pauseAt, pauseFor);
    JsonNode result = overload(seed, rate, timeout, stop("s1", 3000, stopFor) + ", " + pause);

    assertThat(result.at("/faults/1/recover").asString()).isEqualTo("never");
    assertThatAllLossesAreCharged(result);
  }

  /** At 89 % load, the queue of the first pause takes until 12.8 s to drain. */
  @Test
  void aGoodOperationOnAnotherServerDoesNotEndAnInterruptedBacklog() {
    String pause = "{ at: 2500ms, for: 1369ms, pause: { target: s2 } }";
    String later =
        "{ at: 6482ms, for: 923ms, pause: { target: s1 } }, { at: 9041ms, for: 1086ms, slow: { target: s2, factor: 1.2x } }";
    String[] settings = {"duration=20s", "system.nodes.servers=3", "system.config.workers=2"};
    JsonNode alone = overload(299, 133, "3s", pause, settings).at("/faults/0");
    JsonNode followed = overload(299, 133, "3s", pause + ", " + later, settings).at("/faults/0");

    assertThat(alone.get("recoverMillis").asDouble()).isGreaterThan(10_000);
    assertThat(followed.get("recoverMillis")).isEqualTo(alone.get("recoverMillis"));
  }

  @Test
  void aFaultThatBrieflyDelaysTheEndOfABacklogIsNotChargedWithIt() {
    JsonNode pause =
        result(
                """
                seed: 294
                duration: 20s
                system: { protocol: raft, nodes: 3 }
                network: { latency: 1ms, loss: 1% }
                workload: { clients: 2, rate: 50/s, timeout: 10s }
                faults:
                  - { at: 2500ms, for: 3261ms, network: { latency: 50ms } }
                  - { at: 3791ms, for: 732ms, pause: { target: leader } }
                """)
            .at("/faults/1");

    assertThat(pause.get("recoverMillis").asDouble()).isBetween(200.0, 732.0);
  }

  /** There are more repetitions than reruns. */
  @Test
  void aFaultThatARepetitionCutsShortDoesNotShareItsLosses() {
    JsonNode result =
        overload(
            309,
            134,
            "3s",
            "{ every: 1550ms, from: 2s, until: 13s, for: 744ms, slow: { target: s1, factor: 4x } },"
                + " { at: 6929ms, for: 1s, errors: { target: s2, share: 30% } }",
            "duration=20s",
            "system={ protocol: balancer, nodes: { servers: 3, balancers: 1 }, config: { workers: 2, policy: round-robin } }");

    assertThatLossesAreCharged(result, 90);
  }

  /** The run without the kill has the longer queue, but most of it ends as timeouts. */
  @Test
  void aFaultThatEmptiesAQueueIsNotChargedWithTheNextBacklog() {
    JsonNode kill =
        overload(
                32,
                147,
                "3s",
                stop("s1", 3000, 762) + ", { at: 7911ms, for: 724ms, kill: { target: s2 } }",
                "network={}")
            .at("/faults/1");

    assertThat(kill.get("recoverMillis").asDouble()).isBetween(5000.0, 5300.0);
    assertThat(kill.get("lost").asInt()).isPositive();
  }
}
