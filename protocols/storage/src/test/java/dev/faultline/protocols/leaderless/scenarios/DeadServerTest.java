package dev.faultline.protocols.leaderless.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A dead server is replaced or removed while the others keep serving. */
class DeadServerTest {
  /** Gossip is fast, so that it convicts a server within two seconds. */
  private static final String CLUSTER =
      """
      duration: 8s
      system:
        protocol: quorum-store
        nodes: 5
        spares: 2
        config: { readConsistency: QUORUM, writeConsistency: QUORUM, gossipInterval: 50ms, hintReplayInterval: 500ms, commitlog_sync: batch }
      workload: { clients: 1, rate: 30/s, keys: { count: 1000 }, mix: { put: 100% } }
      """;

  private static StoreRun run(String faults, String... overrides) {
    return StoreRun.of(CLUSTER, Scenarios.prepend("faults=[" + faults + "]", overrides));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 2s, crash: { target: n1 } }, { at: 2s, replace: { target: n1, by: n6 } }",
        "{ at: 2s, crash: { target: n1 } }, { at: 2s, remove: { target: n1 } }",
        "{ at: 2s, for: 1s, wipe: { target: n1 } }, { at: 3s, replace: { target: n1, by: n1 } }",
        "{ at: 2s, for: 1s, wipe: { target: n1 } }, { at: 3s, replace: { target: n1, by: n6 } }"
      })
  void itsRowsAreCopiedFromTheSurvivors(String faults) {
    StoreRun run = run(faults);

    assertThat(run.figure("bytesMoved")).isPositive();
    assertThat(run.figure("moveTime")).isLessThan(1e9);
    assertThat(run.figure("lostWrites")).isZero();
    assertThat(run.figure("divergentKeys")).isZero();
    assertThat(run.notes())
        .anyMatch(note -> note.contains("streams all its data"))
        .noneMatch(note -> note.contains("dead server's ranges"))
        .noneMatch(note -> note.contains("lost its disk and stays out"))
        .noneMatch(note -> note.contains("membership change"));
  }

  @Test
  void aServerThatIsCutOffFromItsPeersCanBeReplaced() {
    StoreRun run =
        run("{ at: 2s, partition: { isolate: n1 } }, { at: 5s, replace: { target: n1, by: n6 } }");

    assertThat(run.figure("moveTime")).isLessThan(1e9);
    assertThat(run.figure("lostWrites")).isZero();
  }

  @Test
  void theLevelAllWorksAgainAfterTheReplacement() {
    String operations =
        "operations=[{ at: 1s, client: c1, put: { key: k, value: v } }, { at: 3s, client: c1, get: { key: k } }, { at: 7s, client: c1, get: { key: k } }]";
    String faults = "{ at: 2s, stop: { target: n1 } }, { at: 4s, replace: { target: n1, by: n4 } }";

    assertThat(
            run(faults, "system.nodes=3", "system.config.readConsistency=ALL", operations)
                .answers())
        .containsExactly("ok", "unavailable", "v");
  }

  @Test
  void aSecondDeadServerDoesNotBlockAReplacement() {
    StoreRun run =
        run(
            "{ at: 2s, crash: { target: [n1, n2] } }, { at: 2s, replace: { target: n1, by: n6 } }, { at: 2s, replace: { target: n2, by: n7 } }");

    assertThat(run.figure("moveTime")).isLessThan(1e9);
    assertThat(run.notes()).noneMatch(note -> note.contains("had to wait"));
  }

  /** Unlike a replacement, a removal gives the other servers new ranges. */
  @Test
  void aRemovalWaitsForAnotherServerThatIsDown() {
    StoreRun run =
        run(
            "{ at: 2s, stop: { target: n1 } }, { at: 2s, for: 4s, stop: { target: n2 } }, { at: 3s, remove: { target: n1 } }");

    assertThat(run.notes()).anyMatch(note -> note.contains("had to wait for the restart of n2"));
    assertThat(run.figure("lostWrites")).isZero();
  }

  @Test
  void writesThatOnlyTheDeadServerHadAreLost() {
    StoreRun run =
        run(
            "{ at: 4s, kill: { target: n1 } }, { at: 4s, replace: { target: n1, by: n6 } }",
            "system.config.replicas=1");

    assertThat(run.figure("lostWrites")).as("a fifth of 120 writes").isBetween(10.0, 45.0);
    assertThat(run.notes()).anyMatch(note -> note.contains("no other replica"));
  }

  @ParameterizedTest
  @CsvSource({"2, n6, false", "2, n1, false", "3, n6, true"})
  void aReplacementNeedsALiveReplicaOfEachRange(int replicas, String by, boolean happens) {
    StoreRun run =
        run(
            "{ at: 2s, stop: { target: [n1, n2] } }, { at: 3s, replace: { target: n1, by: %s } }"
                .formatted(by),
            "system.config.replicas=" + replicas);

    assertThat(run.figure("bytesMoved") > 0).isEqualTo(happens);
    assertThat(run.figure("lostWrites")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"5, n6, false", "3, n4, true"})
  void aBootstrapFailsIfAServerThatLosesARangeIsDown(int nodes, String spare, boolean joins) {
    StoreRun run =
        run(
            "{ at: 2s, for: 3s, stop: { target: n2 } }, { at: 3s, for: 1s, add: { target: %s } }"
                .formatted(spare),
            "system.nodes=" + nodes);

    assertThat(run.figure("bytesMoved") > 0).isEqualTo(joins);
    assertThat(run.notes().stream().anyMatch(note -> note.contains("is given up")))
        .isEqualTo(joins);
  }

  @Test
  void dynamoDoesNotRefuseAServerWhileAnotherIsDown() {
    StoreRun run =
        run(
            "{ at: 2s, for: 3s, stop: { target: n2 } }, { at: 3s, add: { target: n6 } }",
            "system.config.mode=dynamo");

    assertThat(run.figure("bytesMoved")).isPositive();
    assertThat(run.notes()).noneMatch(note -> note.contains("Cassandra"));
  }

  @Test
  void aChangeThatWaitsForAWipedServerIsExplained() {
    StoreRun run =
        run("{ at: 2s, for: 1s, wipe: { target: n1 } }, { at: 6s, remove: { target: n2 } }");

    assertThat(run.notes())
        .anyMatch(note -> note.contains("replace n1 first"))
        .noneMatch(note -> note.contains("restart of n1"));
  }

  @Test
  void aWipedServerStaysOutUntilItIsReplaced() {
    StoreRun run =
        run(
            "{ at: 2s, for: 1s, wipe: { target: n1 } }",
            "system.nodes=3",
            "system.config.readConsistency=ALL",
            "operations=[{ at: 7s, client: c2, get: { key: k } }]",
            "workload.clients=2",
            "system.config.driver=false");

    assertThat(run.answers()).containsExactly("unavailable");
    assertThat(run.notes()).anyMatch(note -> note.contains("n1 lost its disk"));
  }
}
