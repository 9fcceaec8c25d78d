package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios whose faults aim at groups of servers and at clients. */
class GroupFaultsTest {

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
    return FaultBudgetCheck.permits(
        new ScenarioLoader(ToyProtocol.INSTALLED).parse(text, "scenario.yaml", List.of()),
        ToyProtocol.INSTALLED);
  }
}
