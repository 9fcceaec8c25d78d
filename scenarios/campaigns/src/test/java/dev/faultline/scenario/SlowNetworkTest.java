package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.consensus.ConsensusConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.scenario.budget.TimeoutPrecheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Defaults fit the network, and a look ahead names the settings that cannot. */
class SlowNetworkTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String SLOW = "network: { latency: 100ms }\n";

  /** The servers far away are a minority, and so are the clients. */
  private static final String REGIONS =
      """
      workload: { clients: 3 }
      network:
        latency: 1ms
        links:
          - { from: [n4, n5, c3], to: [n1, n2, n3, c1, c2], latency: 200ms }
          - { from: [n1, n2, n3, c1, c2], to: [n4, n5, c3], latency: 200ms }
      """;

  private static Scenario read(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "slow", List.of());
  }

  private static Scenario raft(String config, String rest) {
    return read("system: { protocol: raft, nodes: 5, config: { " + config + " } }\n" + rest);
  }

  private static Duration clientRetry(Scenario scenario) {
    return ((RaftConfig) scenario.system().config()).clientRetry();
  }

  private static List<String> warnings(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    return TimeoutPrecheck.of(run.settings(), run.deployment()).stream()
        .map(Diagnostic::sentence)
        .toList();
  }

  @Test
  @DisplayName("a client waits for longer than a write takes, unless the scenario says how long")
  void clientsWaitForAnswers() {
    assertThat(clientRetry(raft("", ""))).isEqualTo(RaftConfig.DEFAULT.clientRetry());
    assertThat(clientRetry(raft("", SLOW))).isEqualTo(Duration.ofMillis(601));
    assertThat(clientRetry(raft("clientRetry: 300ms", SLOW))).isEqualTo(Duration.ofMillis(300));
    assertThat(clientRetry(raft("", REGIONS))).isEqualTo(Duration.ofMillis(1201));
    assertThat(((MultiPaxosConfig) config("multi-paxos")).clientRetry())
        .isEqualTo(Duration.ofMillis(601));
  }

  private static Record config(String protocol) {
    return read("system: { protocol: " + protocol + " }\n" + SLOW).system().config();
  }

  @Test
  @DisplayName("proposers wait for each phase, and back off for longer than one takes")
  void proposersWaitForAnswers() {
    PaxosConfig paxos = (PaxosConfig) config("paxos");
    assertThat(paxos.timeout()).isEqualTo(Duration.ofMillis(401));
    assertThat(paxos.backOff().max()).isEqualTo(Duration.ofMillis(406));
    assertThat(paxos.clientRetry()).isEqualTo(Duration.ofMillis(801));
    ConsensusConfig consensus = (ConsensusConfig) config("consensus");
    assertThat(consensus.groupTimeout()).isBetween(Duration.ofMillis(400), consensus.timeout());
  }

  @Test
  @DisplayName("defaults that do not go with what a scenario says are as always")
  void scenariosStayValid() {
    Record config =
        read("system: { protocol: consensus, config: { patience: 50ms } }\n" + SLOW)
            .system()
            .config();
    assertThat(((ConsensusConfig) config).groupTimeout())
        .isEqualTo(ConsensusConfig.DEFAULT.groupTimeout());
  }

  @Test
  @DisplayName("what was written down keeps the defaults that it had")
  void recordingsKeepTheirDefaults() {
    String recorded = "recorded: { version: \"1.0\", fingerprint: 0123456789abcdef }\n";
    String found = "found: { check: linearizable, version: \"1.0\", witness: [something] }\n";
    assertThat(clientRetry(raft("", SLOW + recorded))).isEqualTo(Duration.ofMillis(200));
    assertThat(clientRetry(raft("", SLOW + found))).isEqualTo(Duration.ofMillis(200));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "clientRetry: 200ms", "clientRetry: 601ms", "clientRetry: 1s"})
  @DisplayName("what is printed, in full or in brief, reads back equal")
  void readsBackEqual(String config) {
    Scenario scenario = raft(config, SLOW);
    ScenarioWriter writer = new ScenarioWriter(PROTOCOLS);
    assertThat(read(writer.print(scenario, Optional.empty()))).isEqualTo(scenario);
    assertThat(read(writer.printBriefly(scenario))).isEqualTo(scenario);
  }

  @ParameterizedTest
  @CsvSource({"paxos, 50", "consensus, 50"})
  @DisplayName("a decision takes no more messages than on a fast network, but for a few duels")
  void proposersDoNotFloodASlowNetwork(String protocol, int most) {
    Scenario scenario =
        read(
            """
            system: { protocol: %s, nodes: 5 }
            network: { latency: 200ms }
            workload: { service: decision, clients: 4, rate: 2/s, timeout: 10s }
            """
                .formatted(protocol));
    PreparedRun run = scenario.prepare(PROTOCOLS);
    RunResult result = new Simulation(run.deployment(), run.settings(), run.options()).run();
    assertThat(result.messages()).isLessThan((long) most * result.history().size());
  }

  @Test
  @DisplayName("a setting that cannot work is named, with the round trip")
  void warnings() {
    String slower = "network: { latency: 200ms }\n";
    String election =
        "a round trip takes 400ms, but electionTimeout is at most 300ms: no server can win an election";
    assertThat(warnings(raft("", slower))).containsExactly(election);
    assertThat(warnings(read("system: { protocol: multi-paxos }\n" + slower)))
        .containsExactly(election);
    assertThat(warnings(raft("electionTimeout: 1s..2s, clientRetry: 100ms", SLOW + "workload: {}")))
        .containsExactly(
            "a round trip takes 200ms, but clientRetry is at most 100ms:"
                + " clients retry on another server before the first can answer");
    assertThat(warnings(read("system: { protocol: paxos, config: { patience: 25ms } }\n" + SLOW)))
        .containsExactly(
            "a round trip takes 200ms, but timeout is at most 200ms: no ballot can succeed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "two-phase-commit   | transactions are aborted before their votes arrive",
        "three-phase-commit | transactions are aborted before their votes arrive",
        "saga               | orders time out before a step can complete",
        "saga-by-events     | orders time out before a step can complete",
        "try-confirm-cancel | orders time out before a step can complete"
      })
  @DisplayName("a coordinator's patience is named when it is over before an answer can come")
  void impatientCoordinators(String protocol, String consequence) {
    String system = "system: { protocol: " + protocol + ", nodes: 5";
    assertThat(warnings(read(system + ", config: { patience: 200ms } }\n" + SLOW)))
        .containsExactly("a round trip takes 200ms, but timeout is at most 200ms: " + consequence);
    assertThat(warnings(read(system + " }\n" + SLOW))).isEmpty();
  }

  @Test
  @DisplayName("a step's own time limit is named, unless it does not bind the step")
  void impatientSteps() {
    String saga =
        """
        system:
          protocol: saga
          config:
            steps:
              - { do: open, undo: cancel, at: orders }
              - { do: charge, undo: refund, at: payment, within: 50ms }
              - { do: ship, at: shipping, pivot: true, within: 50ms }
              - { do: close, at: orders, within: 50ms }
        """;
    assertThat(warnings(read(saga + SLOW)))
        .containsExactly(
            "a round trip takes 200ms, but steps[1].within is at most 50ms:"
                + " orders time out before a step can complete");
  }

  @Test
  @DisplayName("nothing is named that works now and then, or for some")
  void noFalseWarnings() {
    assertThat(warnings(raft("", ""))).isEmpty();
    assertThat(warnings(raft("", SLOW))).isEmpty();
    assertThat(warnings(raft("", REGIONS))).isEmpty();
    assertThat(warnings(raft("clientRetry: 10ms", REGIONS))).isEmpty();
    assertThat(warnings(raft("", "network: { latency: { exponential: { mean: 400ms } } }\n")))
        .isEmpty();
    assertThat(warnings(read("system: { protocol: raft, nodes: 1 }\nnetwork: { latency: 1s }\n")))
        .isEmpty();
  }
}
