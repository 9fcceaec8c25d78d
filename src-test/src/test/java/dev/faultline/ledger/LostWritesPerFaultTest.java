package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lost write is charged to the fault that caused it, and to no other. */
@Tag("system")
class LostWritesPerFaultTest {
  private static final String BLOCKS =
      """
      duration: 8m
      system: { protocol: block-store, nodes: 10, config: { preloadedBlocks: 2000, hdfs: { dfs.replication: 2 } } }
      network: { racks: [r1, r2, r3], nodeBandwidth: 1Gbit/s }
      workload: { clients: 2, rate: 10/m }
      """;

  private static final String FAILOVER =
      """
      duration: 12s
      system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
      network: { latency: 1ms, fifo: true, links: [{ from: n1, to: [n2, n3], latency: 50ms }] }
      workload: { clients: 20, rate: 200/s, mix: { put: 100% } }
      checks: [{ writesLost: "<= 1000" }]
      """;

  private static final String FIVE_SERVERS =
      """
      duration: 30s
      system: { protocol: primary-backup, nodes: 5, config: { mode: asynchronous } }
      network:
        fifo: true
        links: [{ from: [n1, n2, n3, n4, n5], to: [n1, n2, n3, n4, n5], latency: 50ms }]
      workload: { clients: 20, rate: 100/s, mix: { put: 100% } }
      """;

  private static final String CRASH = "{ at: 5s, crash: { target: n1 } }";

  @Test
  void theWipeOfTheLastReplicaLosesTheBlock() {
    RunResult result =
        run(BLOCKS, "{ at: 1m, wipe: { target: n1 } }, { at: 6m, wipe: { target: n5 } }");

    assertThat(total(result)).isPositive();
    assertThat(perFault(result)).containsExactly(0L, total(result));
  }

  /** The loss shows only when a backup takes over. */
  @ParameterizedTest
  @ValueSource(strings = {"at: 5s", "at: 5010ms", "at: 5010ms, for: 10ms"})
  void aHarmlessFaultBeforeTheLossShowsIsNotCharged(String when) {
    RunResult result =
        run(FAILOVER, CRASH + ", { " + when + ", slow: { target: n3, factor: 1.001x } }");

    assertThat(total(result)).isPositive();
    assertThat(perFault(result)).containsExactly(total(result), 0L);
  }

  @Test
  void aHarmlessFaultThatBeganEarlierIsNotCharged() {
    RunResult result = run(FAILOVER, "{ at: 1s, slow: { target: n3, factor: 1.001x } }, " + CRASH);

    assertThat(total(result)).isPositive();
    assertThat(perFault(result)).containsExactly(0L, total(result));
  }

  /** The broker's queue for the absent subscriber overflows only after 10 s. */
  @Test
  void manyHarmlessFaultsDoNotTakeOverTheLossesOfAnother() {
    String queue =
        """
        duration: 30s
        system: { protocol: mqtt, config: { qos: 1, cleanSession: false } }
        network: { latency: 5ms, tcp: true }
        workload: { clients: 2, rate: 100/s }
        """;

    RunResult result =
        run(
            queue,
            "{ at: 5s, for: 15s, kill: { target: s1 } },"
                + " { every: 2s, for: 100ms, slow: { target: b1, factor: 1.001x } }");

    assertThat(result.impacts()).hasSizeGreaterThan(10);
    assertThat(result.impacts())
        .filteredOn(impact -> impact.writesLost().orElseThrow() > 0)
        .singleElement()
        .satisfies(impact -> {
          assertThat(impact.fault().kind().word()).isEqualTo("kill");
          assertThat(impact.writesLost().orElseThrow()).isCloseTo(total(result), within(5L));
        });
  }

  @Test
  void aFaultThatOnlyShiftsTheLossesOfAnotherIsNotCharged() {
    String unqueued =
        """
        duration: 10s
        system: { protocol: mqtt, config: { qos: 0 } }
        network: { latency: 5ms, tcp: true }
        workload: { clients: 2, rate: 100/s }
        """;

    RunResult result =
        run(
            unqueued,
            "{ at: 1s, for: 4s, kill: { target: s1 } }, { at: 2s, network: { latency: 1ms..30ms } }");

    assertThat(perFault(result).getFirst()).isBetween(total(result) - 10, total(result) - 1);
    assertThat(perFault(result).getLast()).isZero();
  }

  @Test
  void frequentHarmlessFaultsDoNotUseUpTheReruns() {
    RunResult result =
        run(
            FIVE_SERVERS,
            "{ every: 10s, from: 5s, for: 3s, crash: { target: leader } },"
                + " { every: 500ms, from: 100ms, for: 100ms, slow: { target: n3, factor: 1.001x } }");

    assertThat(result.impacts())
        .filteredOn(impact -> impact.writesLost().orElseThrow() > 0)
        .extracting(impact -> impact.fault().kind().word())
        .containsExactly("crash", "crash", "crash");
  }

  /** The store dates a loss at the first crash of any node after the write. */
  @Test
  void aCrashOfAnotherNodeIsNotChargedWithWhatAWipeLoses() {
    String store =
        """
        duration: 20s
        system:
          protocol: quorum-store
          nodes: 3
          config: { readConsistency: ONE, writeConsistency: ONE, hinted_handoff_enabled: false }
        workload: { service: quorum-kv, clients: 4, rate: 50/s, keys: { count: 5000 } }
        """;

    RunResult result =
        run(
            store,
            "{ at: 2s, for: 8s, partition: { isolate: n1 } }, { at: 7s, for: 10ms, kill: { target: n3 } },"
                + " { at: 9s, for: 2s, wipe: { target: n1 } }");

    assertThat(total(result)).isPositive();
    assertThat(perFault(result)).containsExactly(0L, 0L, total(result));
  }

  /** The faster network brings the loss, and so the end of the run, forward by 0.1 ms. */
  @Test
  void aRunThatStopsAtTheLossChargesItsCause() {
    String flawed =
        """
        duration: 6s
        system: { protocol: primary-backup, nodes: 3, flaw: A01, config: { mode: asynchronous } }
        workload: { service: kv, clients: 2, rate: 2/s, keys: { count: 4 }, mix: { put: 100% } }
        """;

    String faults =
        "faults=[{ at: 1s, for: 3s, partition: [[n1, c1], [n2, n3, m1, m2, m3, c2]] },"
            + " { at: 1001ms, network: { latency: 900us } }]";

    RunResult result = Run.of(flawed, /* keepsGoing= */ false, faults).completed().result();

    assertThat(perFault(result)).containsExactly(1L, 0L);
  }

  @Test
  void severalKindsOfEqualFrequencyAreSeparated() {
    RunResult result =
        run(
            FIVE_SERVERS,
            "{ every: 5s, from: 3s, for: 2s, crash: { target: leader } },"
                + " { every: 5s, from: 1s, for: 100ms, slow: { target: n3, factor: 1.001x } },"
                + " { every: 5s, from: 2s, clock: { target: n2, jump: 1ms } }");

    assertThat(result.impacts())
        .filteredOn(impact -> impact.writesLost().orElseThrow() > 0)
        .hasSizeGreaterThan(3)
        .allMatch(impact -> impact.fault().kind().word().equals("crash"));
  }

  private static RunResult run(String scenario, String faults) {
    return Run.of(scenario, "faults=[" + faults + "]").completed().result();
  }

  private static long total(RunResult result) {
    return result.readings().symptoms().writesLost().orElseThrow().total();
  }

  private static List<Long> perFault(RunResult result) {
    return result.impacts().stream().map(impact -> impact.writesLost().orElseThrow()).toList();
  }
}
