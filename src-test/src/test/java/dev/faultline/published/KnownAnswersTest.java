package dev.faultline.published;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Questions about the core systems whose answers are known from their papers or from real systems.
 */
@Tag("system")
class KnownAnswersTest {
  private static final String BURST =
      """
      duration: 45s
      system: { protocol: %s, nodes: 3, serviceTime: 8ms, config: { %s } }
      workload:
        clients: 8
        open: unlimited
        timeout: 2s
        keys: { count: 4000 }
        mix: { %s: 100%% }
        arrivals:
          curve: [{ at: 0s, rate: 3/s }, { at: 3s, rate: 3/s }, { at: 3s, rate: 280/s }, { at: 4s, rate: 280/s }, { at: 4s, rate: 3/s }]
      checks: [{ timeToRecover: "< 30s" }]
      recovery: false
      """;

  @TempDir private Path folder;

  @Test
  void aWriteIsSentOnlyUntilItsTimeout() throws IOException {
    String yaml =
        """
        duration: 8s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 1, timeout: 500ms }
        operations: [{ at: 1500ms, client: c1, put: { key: k1, value: v1 } }]
        faults: [{ at: 1s, for: 6s, crash: { target: all } }]
        checks: [{ messages: { ClientRequest: "<= 3" } }]
        """;

    assertThat(run(yaml)).containsPattern("✓ [^✓]*ClientRequest");
  }

  /** One seed runs the scenario as written, and the others are drawn. */
  @ParameterizedTest
  @CsvSource({
    "raft/add-dead-server, raft/add-given-up",
    "two-phase-commit/calm, two-phase-commit/read-only-vote"
  })
  void drawnSeedsReachARareCase(String scenario, String goal) {
    String json =
        InProcess.runConcise("fuzz", scenario, "--seeds=20", "--json", "--out=" + folder).output();

    JsonNode goals = JsonMapper.shared().readTree(json).at("/campaigns/0/coverage/sometimes");
    assertThat(goals.required(goal).required("seeds").asInt()).isGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void aReplicatedLogRecoversFromABurstOnceItsClientsHaveGivenUp(String protocol)
      throws IOException {
    assertThat(run(BURST.formatted(protocol, "heartbeat: 100ms, electionTimeout: 1s..2s", "put")))
        .contains("recovered within");
  }

  @Test
  void inquiriesDoNotSustainTheOverloadOfABurst() throws IOException {
    assertThat(run(BURST.formatted("two-phase-commit", "", "update"))).contains("recovered within");
  }

  /** The recovery phase has to outlast the pause between inquiries. */
  @Test
  void manyTransactionsInDoubtAreResolvedOnceTheCoordinatorIsBack() throws IOException {
    String yaml =
        """
        duration: 3s
        system: { protocol: two-phase-commit, nodes: 3, serviceTime: 8ms }
        workload:
          clients: 8
          open: unlimited
          timeout: 200ms
          keys: { count: 4000 }
          mix: { update: 100% }
          arrivals:
            curve: [{ at: 0s, rate: 3/s }, { at: 1s, rate: 3/s }, { at: 1s, rate: 200/s }, { at: 2s, rate: 200/s }, { at: 2s, rate: 3/s }]
        faults: [{ at: 2500ms, crash: { target: n1 } }]
        """;

    assertThat(run(yaml)).startsWith("PASS");
  }

  @Test
  void aWriteThatGetsItsSessionAfterTheTimeoutDoesNotSustainAnOverload() throws IOException {
    String config = "sessions: 10000, heartbeat: 100ms, electionTimeout: 1s..2s";

    assertThat(run(BURST.formatted("raft", config, "put"))).contains("recovered within");
  }

  /** A client is idle for 5.5 s, so a timer that kept failing over would return to n1. */
  @Test
  void aClientWithSparseOperationsLeavesADeadServerForGood() throws IOException {
    String yaml =
        """
        duration: 60s
        system: { protocol: paxos, nodes: 3, config: { clientRetry: 1s } }
        workload: { clients: 11, rate: 2/s, arrivals: constant, timeout: 1s, keys: { count: 500 } }
        faults: [{ at: 10s, crash: { target: n1 } }]
        checks: [{ availability: { atLeast: 92% } }]
        """;

    assertThat(run(yaml)).startsWith("PASS");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void aDeadServerDoesNotBlockLaterCommands(String protocol) throws IOException {
    String yaml =
        """
        duration: 12s
        system: { protocol: %s, nodes: 3, spares: 2 }
        workload: { clients: 2, rate: 10/s }
        faults:
          - { at: 500ms, crash: { target: n5 } }
          - { at: 1s, add: { target: n5 } }
          - { at: 2s, add: { target: n4 } }
        """;

    assertThat(run(yaml.formatted(protocol)))
        .contains("add n5: refused: n5 did not answer for 3s", "add n4")
        .doesNotContain("add n4:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void aMemberThatIsDownDoesNotPreventAChange(String protocol) throws IOException {
    String yaml =
        """
        duration: 10s
        system: { protocol: %s, nodes: 3, spares: 2 }
        workload: { clients: 1, rate: 10/s }
        faults:
          - { at: 500ms, crash: { target: n2 } }
          - { at: 2s, members: { target: [n1, n2, n3, n4, n5] } }
        """;

    assertThat(run(yaml.formatted(protocol)))
        .startsWith("PASS")
        .doesNotContain("refused", "given up");
  }

  @Test
  void onlyARunWithASoleParticipantNamesOnePhaseCommit() throws IOException {
    String yaml =
        """
        duration: 2s
        system: { protocol: two-phase-commit, nodes: 3 }
        workload: { service: txn, clients: 1 }
        operations: [{ at: 1s, client: c1, update: { read: [], write: [%s], value: v1 } }]
        """;

    assertThat(run(yaml.formatted("k1"))).contains("1 of 1 commit had one participant");
    assertThat(run(yaml.formatted("k1, k2"))).doesNotContain("one participant", "not modelled");
  }

  @Test
  void onlyUnequalWeightsNameTheDifferenceFromNginx() throws IOException {
    String yaml =
        """
        duration: 2s
        system: { protocol: balancer, config: { policy: least-requests, weights: { s1: %d } } }
        workload: { clients: 2, rate: 20/s }
        """;

    assertThat(run(yaml.formatted(3))).contains("[balancer/weighted-least-requests]");
    assertThat(run(yaml.formatted(1))).doesNotContain("nginx");
  }

  private String run(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("question.yaml"), yaml);
    return InProcess.runConcise("run", file.toString(), "--no-files")
        .output()
        .replaceAll("\\s+", " ");
  }
}
