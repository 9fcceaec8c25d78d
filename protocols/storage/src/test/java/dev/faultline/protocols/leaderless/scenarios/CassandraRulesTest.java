package dev.faultline.protocols.leaderless.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.network.Topology;
import dev.faultline.protocols.leaderless.Configs;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumSafetyRules;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of Cassandra's servers that semantics 7 added, each beside the earlier behaviour. */
class CassandraRulesTest {
  private static final String CLUSTER =
      """
      duration: 2s
      system: { protocol: quorum-store, nodes: 4 }
      workload: { clients: 2, rate: 20/s, mix: { get: 50%, put: 50% } }
      """;

  @ParameterizedTest
  @CsvSource({
    "max_hint_window: 1s, ok, 1",
    "hinted_handoff_enabled: false, ok, 1",
    "max_hint_window: 1h, ok, 0"
  })
  void aWriteAtAnySucceedsEvenWithoutAHint(String setting, String answer, double lost) {
    StoreRun run =
        StoreRun.of(
            """
            duration: 10s
            system: { protocol: quorum-store, nodes: 3, config: { replicas: 1, writeConsistency: ANY, %s } }
            workload: { clients: 1, timeout: 4s }
            operations: [{ at: 5s, client: c1, put: { key: k, value: v } }]
            faults: [{ at: 1s, stop: { target: %s } }]
            """
                .formatted(setting, replicaOfK()));

    assertThat(run.answers()).containsExactly(answer);
    assertThat(run.figure("lostWrites")).isEqualTo(lost);
  }

  private static NodeId replicaOfK() {
    return new QuorumClusterSetup(
            Configs.with("replication_factor", 1), Configs.servers(3), new QuorumSafetyRules())
        .initialRing(Topology.FLAT)
        .replicas("k")
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "seed=1, ok ok timeout",
    "system.config.periodic_commitlog_sync_lag_block=1m, ok ok ok"
  })
  void writesWaitForACommitLogThatIsBehind(String override, String answers) {
    StoreRun run =
        StoreRun.of(
            """
            duration: 10s
            system: { protocol: quorum-store, nodes: 1, config: { replicas: 1, commitlog_sync_period: 1s } }
            operations:
              - { at: 2000ms, client: c1, put: { key: k, value: a } }
              - { at: 2400ms, client: c1, put: { key: k, value: b } }
              - { at: 5s, client: c1, put: { key: k, value: c } }
            faults: [{ at: 1s, disk: { target: n1, sync: 20000x } }]
            """,
            override);

    assertThat(String.join(" ", run.answers())).isEqualTo(answers);
  }

  @Test
  void aBlockedWriteDoesNotStartASync() {
    StoreRun run =
        StoreRun.of(
            """
            duration: 10s
            system: { protocol: quorum-store, nodes: 1, config: { replicas: 1, commitlog_sync_period: 1s, periodic_commitlog_sync_lag_block: 100ms } }
            workload: { clients: 1, rate: 20/s, mix: { put: 100% } }
            """);

    assertThat(run.lost()).isZero();
    assertThat(run.figure("writeP99")).as("up to 900 ms").isBetween(7e8, 1e9);
  }

  /** The server is up for moments, too briefly for a delivery. */
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 0"})
  void theHintWindowPersistsAcrossRestarts(boolean persistent, double skipped) {
    StoreRun run =
        StoreRun.of(
            """
            duration: 20s
            system: { protocol: quorum-store, nodes: 2, config: { replicas: 2, max_hint_window: 8s, hintReplayInterval: 1h } }
            operations: [{ at: 2s, client: c1, put: { key: a, value: v } }, { at: 14s, client: c1, put: { key: b, value: v } }]
            faults: [{ at: 1s, for: 6s, stop: { target: n2 } }, { at: 11s, stop: { target: n2 } }]
            recovery: false
            """,
            "system.config.hint_window_persistent_enabled=" + persistent);

    assertThat(run.figure("hintsDropped")).isEqualTo(skipped);
  }

  /** A read at ALL takes two round trips of 2 ms, and one more for the repair. */
  @Test
  void aDigestMismatchCostsARoundTrip() {
    StoreRun run =
        StoreRun.of(
            """
            duration: 10s
            system: { protocol: quorum-store, nodes: 3, config: { hinted_handoff_enabled: false } }
            operations: [{ at: 2s, client: c1, put: { key: k, value: v, consistency: QUORUM } }, { at: 9s, client: c1, get: { key: k, consistency: ALL } }]
            faults: [{ at: 1s, for: 3s, stop: { target: n3 } }]
            recovery: false
            """);

    assertThat(run.result().history().getLast())
        .satisfies(
            read -> assertThat(read.completed() - read.intended()).isEqualTo(8L * 1_000_000));
  }

  @Test
  void valuesFromCassandrasFilesAreAccepted() {
    StoreRun run =
        StoreRun.run(
            "calm",
            "duration=3s",
            "faults=[{ at: 1s, for: 1s, stop: { target: n1 } }]",
            "system.config={ speculative_retry: 99P, hinted_handoff_throttle_in_kb: 0 }");

    assertThat(run.figure("hintRepairs")).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          network.loss=1%                                            | network.tcp=true                         | network.tcp
          faults=[{ at: 1s, for: 1s, partition: { isolate: n1 } }]   | system.config.write_request_timeout=1s   | network.tcp
          faults=[{ at: 1s, partitionNemesis: { interval: 1s } }]    | network.tcp=true                         | network.tcp
          faults=[{ at: 1s, disk: { target: n1, full: true } }]      | system.config.mode=dynamo                | commit_failure_policy
          faults=[{ at: 1s, slow: { target: n1, factor: 9x } }]      | workload.mix={ put: 100% }               | dynamic_snitch
          faults=[{ at: 1s, slow: { target: n1, factor: 9x } }]      | faults[0].slow.target=all                | dynamic_snitch
          faults=[{ at: 1s, disk: { target: n1, sync: 9x } }]        | system.config.mode=dynamo                | a slow disk
          faults=[{ at: 1s, disk: { target: n1, corrupt: 1% } }]     | system.config.mode=dynamo                | SSTable
          faults=[{ at: 1s, clock: { target: n1, jump: -5s } }]      | system.config.write_request_timeout=6s   | internode_timeout
          system.config.valueSize=20MB                               | workload.mix={ get: 100% }               | max_mutation_size
          """)
  void aScenarioThatDependsOnADifferenceIsWarned(String cause, String cure, String subject) {
    assertThat(warnings(cause)).singleElement().asString().contains(subject);
    assertThat(warnings(cause, cure)).isEmpty();
  }

  private static List<String> warnings(String... overrides) {
    return Scenarios.settingWarnings(Scenarios.parse(CLUSTER, overrides));
  }

  private static boolean hasNote(StoreRun run, String words) {
    return run.notes().stream().anyMatch(note -> note.contains(words));
  }

  @ParameterizedTest
  @CsvSource({"400, true", "100, false"})
  void moreOpenRequestsThanACoordinatorHasThreadsAreNamed(int rate, boolean isNamed) {
    StoreRun run =
        StoreRun.of(
            CLUSTER,
            "system.nodes=2",
            "system.config={ replicas: 2, writeConsistency: ALL }",
            "workload={ rate: " + rate + "/s, open: unlimited, mix: { put: 100% } }",
            "faults=[{ at: 500ms, for: 1s, clog: { from: n2, to: [n1] } }]");

    assertThat(hasNote(run, "native_transport_max_threads")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"100ms, 50, true", "100ms, 0, true", "1ms, 50, false"})
  void droppedRequestsAreNamed(String work, int reads, boolean drops) {
    StoreRun run =
        StoreRun.of(
            CLUSTER,
            "system.config={ workers: 1, write_request_timeout: 200ms }",
            "workload={ rate: 50/s, work: %s, mix: { get: %d%%, put: %d%% } }"
                .formatted(work, reads, 100 - reads));

    assertThat(hasNote(run, "replicas dropped")).isEqualTo(drops);
  }

  @ParameterizedTest
  @CsvSource({"n2, true", "c2, false"})
  void aRepairWhileAServerIsDownIsNamed(String stopped, boolean isNamed) {
    StoreRun run =
        StoreRun.of(
            CLUSTER,
            "duration=6s",
            "system.config={ repairInterval: 2s, hinted_handoff_enabled: false }",
            "faults=[{ at: 0s, for: 3s, partition: { isolate: n1 } }, { at: 3s, stop: { target: %s } }]"
                .formatted(stopped));

    assertThat(hasNote(run, "unless it is forced")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"1ms, true", "0s, false"})
  void aRepairThatWouldCompeteWithRequestsIsNamed(String work, boolean isNamed) {
    StoreRun run =
        StoreRun.of(
            CLUSTER,
            "duration=6s",
            "workload.work=" + work,
            "system.config={ repairInterval: 2s, hinted_handoff_enabled: false }",
            "faults=[{ at: 0s, for: 3s, partition: { isolate: n1 } }]");

    assertThat(hasNote(run, "only bandwidth")).isEqualTo(isNamed);
  }

  @Test
  void anUndoneDeleteIsNamedAsDependingOnTheEarlyPurge() {
    assertThat(hasNote(StoreRun.run("gc-grace"), "waits for a compaction")).isTrue();
    assertThat(StoreRun.of(CLUSTER).notes()).noneMatch(note -> note.contains("Cassandra"));
  }

  @Test
  void theDefaultLevelIsWarnedOfWithOneFactorForSeveralRegions() {
    String yaml =
        """
        duration: 1s
        system: { protocol: quorum-store, nodes: 3, config: { writeConsistency: QUORUM } }
        network: { regions: { eu: [n1, n2], us: [n3] } }
        workload: { clients: 1 }
        """;

    assertThat(Scenarios.settingWarnings(Scenarios.parse(yaml)))
        .singleElement()
        .asString()
        .contains("readConsistency", "LOCAL_ONE");
  }
}
