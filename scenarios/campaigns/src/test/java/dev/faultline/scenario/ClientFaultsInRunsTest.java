package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientFaultsInRunsTest {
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

  @ParameterizedTest
  @CsvSource({"raft, kv", "multi-paxos, kv", "paxos, decision", "consensus, decision"})
  @DisplayName("correct protocols keep their promises whatever happens to clients")
  void clientsInTrouble(String protocol, String service) {
    for (long seed = 1; seed <= 5; seed++) {
      RunResult result =
          Scenarios.run(
              Scenarios.parse(CLIENTS_IN_TROUBLE.formatted(protocol, service)).withSeed(seed));
      assertThat(result.verdict()).as("seed %s: %s", seed, result).isEqualTo(Verdict.PASS);
      assertThat(result.history())
          .extracting(Operation::outcome)
          .contains(new Outcome.Unknown<>(), UnsentReason.CLIENT_DOWN.outcome());
    }
  }
}
