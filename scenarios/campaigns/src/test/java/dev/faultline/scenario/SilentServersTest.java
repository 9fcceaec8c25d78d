package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that says nothing costs clients and operators a wait, and not the service. */
class SilentServersTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static RunResult run(String text) {
    Scenario scenario = new ScenarioLoader(PROTOCOLS).parse(text, "silent", List.of());
    PreparedRun run = scenario.prepare(PROTOCOLS);
    RunResult result = new Simulation(run.deployment(), run.settings(), run.options()).run();
    assertThat(result.verdict()).as("%s", result.violations()).isEqualTo(Verdict.PASS);
    return result;
  }

  @ParameterizedTest
  @CsvSource({
    "raft, kv, leader",
    "multi-paxos, kv, leader",
    "paxos, decision, '[n1, n2]'",
    "consensus, decision, '[n1, n2]'"
  })
  @DisplayName("clients leave a dead server, however short their time limit")
  void clientsLeaveTheDead(String protocol, String service, String target) {
    RunResult result =
        run(
            """
            system: { protocol: %s, nodes: 5 }
            workload: { service: %s, clients: 4, rate: 100/s, timeout: 100ms }
            duration: 12s
            faults:
              - { at: 2s, crash: { target: %s } }
            """
                .formatted(protocol, service, target));
    long since = Duration.ofSeconds(4).toNanos();
    assertThat(result.history())
        .filteredOn(operation -> operation.intended() > since)
        .hasSizeGreaterThan(500)
        .allMatch(operation -> operation.outcome() instanceof Outcome.Ok<?>);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  @DisplayName("a transfer of leadership ends when another server leads")
  void transfersAreTold(String protocol) {
    RunResult result =
        run(
            """
            system: { protocol: %s, nodes: 3 }
            workload: { clients: 2, rate: 50/s }
            duration: 4s
            faults:
              - { at: 2s, for: 100ms, transfer: { target: n1 } }
              - { at: 3s, for: 100ms, transfer: { target: n2 } }
            """
                .formatted(protocol));
    assertThat(result.faults())
        .hasSize(2)
        .allSatisfy(transfer -> {
          assertThat(transfer.label()).matches("transfer to n[12]");
          assertThat(length(transfer)).isLessThan(Duration.ofMillis(12));
        });
  }

  @ParameterizedTest
  @CsvSource({"raft, crash", "raft, pause", "multi-paxos, crash", "multi-paxos, pause"})
  @DisplayName("a transfer to a silent server is given up after an election timeout")
  void transfersAreGivenUp(String protocol, String stop) {
    RunResult result =
        run(
            """
            system: { protocol: %s, nodes: 3 }
            workload: { clients: 4, rate: 100/s }
            duration: 12s
            faults:
              - { at: 2s, for: 1s, transfer: { target: n1 } }
              - { at: 4s, %s: { target: n2 } }
              - { at: 6s, transfer: { target: n2 } }
            """
                .formatted(protocol, stop));
    FaultSpan transfer =
        result.faults().stream().filter(fault -> fault.id().equals("transfer-6s")).findAny().get();
    assertThat(transfer.label()).isEqualTo("transfer to n2: refused: n2 did not take over in time");
    assertThat(length(transfer)).isBetween(Duration.ofMillis(300), Duration.ofMillis(320));
    assertThat(result.availability().share()).isGreaterThan(0.98);
  }

  private static Duration length(FaultSpan fault) {
    return Duration.ofNanos(fault.to() - fault.from());
  }
}
