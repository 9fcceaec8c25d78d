package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.history.Operation;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without stated keys, the load of Paxos keeps making new decisions. */
class DecisionLoadTest {
  private static final long SECOND = 1_000_000_000;
  private static final String SCENARIO =
      """
      duration: 10s
      system: { protocol: paxos, nodes: 3 }
      network: { latency: 10ms }
      workload: { clients: 4, rate: 40/s }
      """;

  private static RunResult run(String... overrides) {
    return Scenarios.run(Scenarios.parse(SCENARIO, overrides));
  }

  @Test
  void nothingSucceedsWithoutAMajority() {
    RunResult result = run("faults=[{ at: 5s, for: 3s, crash: { target: [n1, n2] } }]");

    assertThat(result.history())
        .filteredOn(each -> each.invoked() > 5.5 * SECOND && each.completed() < 8 * SECOND)
        .isNotEmpty()
        .noneMatch(Operation::succeeded);
  }

  @Test
  void proposersStillContendForADecision() {
    assertThat(run("system.flaw=P02", "workload.clients=10").violations()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workload.keys.count=16",
        "workload.keys.distribution=zipf",
        "workload.keys.distribution=hot",
        "semantics=7"
      })
  void statedKeysAndEarlierVersionsHaveAFixedNumber(String override) {
    assertThat(run(override, "recovery=false").history())
        .map(each -> ((Propose) each.operation()).key())
        .allMatch(key -> Integer.parseInt(key.substring(1)) <= 16);
  }

  @Test
  void unlimitedKeysHaveNoDistribution() {
    assertThatThrownBy(() -> run("workload.keys={ count: unlimited, distribution: zipf }"))
        .hasMessageContaining("needs a number of keys");
  }

  @ParameterizedTest
  @ValueSource(strings = {"workload.keys.distribution=uniform", "workload.keys={}"})
  void statingADefaultChangesNothing(String override) {
    assertThat(Scenarios.parse(SCENARIO, override)).isEqualTo(Scenarios.parse(SCENARIO));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ count: 16 }", "{ distribution: zipf }", "{ distribution: uniform }"})
  void aWrittenScenarioKeepsItsKeys(String keys) {
    Scenario scenario = Scenarios.parse(SCENARIO, "workload.keys=" + keys);

    assertThat(Scenarios.parse(new ScenarioWriter(Scenarios.PROTOCOLS).printBriefly(scenario)))
        .isEqualTo(scenario);
  }
}
