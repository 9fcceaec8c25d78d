package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.budget.Tolerance;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios whose faults aim at groups of servers and at clients. */
class GroupFaultsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String CLIENTS_IN_TROUBLE =
      """
      duration: 10s
      system: { protocol: %s, nodes: 5 }
      workload: { service: %s, clients: 5, rate: 100/s, keys: { count: 2 }, timeout: 500ms }
      faults:
        - { random: 3/s, for: 50ms..500ms, crash: { target: { random: 2, of: clients } } }
        - { random: 1/s, for: 50ms..900ms, pause: { target: { random: 2, of: clients } } }
        - { at: 5s, for: 1s, partition: [[c1, c2], [n1..n3]] }
        - { at: 6s, for: 1s, partition: { isolate: c3 } }
        - { at: 9s, crash: { target: clients } }
      """;

  private static Scenario scenario(Protocols protocols, String text) {
    return new ScenarioLoader(protocols).parse(text, "scenario.yaml", List.of());
  }

  private static RunResult run(Scenario scenario) {
    PreparedRun run = scenario.prepare(PROTOCOLS);
    Options options = Options.DEFAULT.checking(Optional.of(run.invariants()), run.validations());
    return new Simulation(run.deployment(), run.settings(), options).run();
  }

  @ParameterizedTest
  @CsvSource({"raft, kv", "multi-paxos, kv", "paxos, decision", "consensus, decision"})
  @DisplayName("correct protocols keep their promises whatever happens to clients")
  void clientsInTrouble(String protocol, String service) {
    for (long seed = 1; seed <= 5; seed++) {
      RunResult result =
          run(scenario(PROTOCOLS, CLIENTS_IN_TROUBLE.formatted(protocol, service)).withSeed(seed));
      assertThat(result.verdict()).as("seed %s: %s", seed, result).isEqualTo(Verdict.PASS);
      assertThat(result.history())
          .extracting(Operation::outcome)
          .contains(new Outcome.Unknown<>(), new Outcome.Failed<>(Operation.CLIENT_DOWN));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: { target: [n2, n3] }",
        "crash: { target: { random: 2, of: participants } }",
        "crash: { target: clients }",
        "pause: { target: coordinators }"
      })
  @DisplayName("a group may lose as many servers as its budget says")
  void tolerated(String effect) {
    assertThat(permits(effect)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: { target: coordinators }",
        "crash: { target: { random: 1, of: coordinators } }",
        "crash: { target: leader }",
        "crash: { target: participants }",
        "crash: { target: { random: 3, of: participants } }"
      })
  @DisplayName("more is beyond the budget, though the system could spare so many in all")
  void beyond(String effect) {
    assertThat(permits(effect)).isFalse();
  }

  private static boolean permits(String effect) {
    String text =
        """
        system: { protocol: toy, nodes: 5 }
        workload: { clients: 3 }
        faults: [{ at: 1s, %s }]
        """
            .formatted(effect);
    return Tolerance.permits(scenario(ToyProtocol.INSTALLED, text), ToyProtocol.INSTALLED);
  }
}
