package dev.faultline.campaign.likelihood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The key {@code randomness.forks}. */
class EventForkTest {
  private static final String SCENARIO =
      """
      name: forked
      duration: 3s
      system: { protocol: raft, nodes: 3 }
      network: { latency: 1ms..20ms }
      workload: { service: kv, clients: 2, rate: 20/s }
      faults: [{ random: 2/s, for: 50ms..200ms, crash: { target: follower } }]
      """;
  private static final Scenario PLAIN = Scenarios.parse(SCENARIO);

  private static Scenario forked(String fork) {
    return Scenarios.parse(SCENARIO + "randomness: { forks: [" + fork + "] }");
  }

  private static long fingerprint(Scenario scenario, long event) {
    Simulation simulation = Scenarios.simulation(scenario);
    simulation.runUntilEvent(event);
    return simulation.fingerprint();
  }

  @Test
  void aForkKeepsTheRunUpToItsEventAndRedrawsFaultsAndOperations() {
    Scenario fork = forked("{ after: 100, salt: 0 }");
    RunResult plain = Scenarios.run(PLAIN);
    RunResult other = Scenarios.run(fork);

    assertThat(fingerprint(fork, 100)).isEqualTo(fingerprint(PLAIN, 100));
    assertThat(other.actions().getLast().start()).isNotEqualTo(plain.actions().getLast().start());
    assertThat(other.operations().getLast()).isNotEqualTo(plain.operations().getLast());
    assertThat(Scenarios.run(forked("{ after: 100, salt: 1 }")).fingerprint())
        .isNotEqualTo(other.fingerprint());
  }

  @Test
  void onlyLimitsAForkToOneKindOfDecision() {
    long plain = Scenarios.run(PLAIN).fingerprint();

    assertThat(Scenarios.run(forked("{ after: 0, salt: 1, only: loss }")).fingerprint())
        .isEqualTo(plain);
    assertThat(Scenarios.run(forked("{ after: 0, salt: 1, only: delay }")).fingerprint())
        .isNotEqualTo(plain);
  }

  @Test
  void theRecordingOfAForkIsWrittenAndReplays() {
    Scenario fork = forked("{ after: 100, salt: 7 }");
    RunResult result = Scenarios.run(fork);
    String yaml =
        new ScenarioWriter(Scenarios.PROTOCOLS)
            .print(fork.recording(result, "1"), Optional.empty());

    assertThat(fork).isNotEqualTo(forked("{ after: 100, salt: 8 }"));
    assertThat(Scenarios.run(Scenarios.parse(yaml)).fingerprint()).isEqualTo(result.fingerprint());
  }

  @Test
  void aNegativeEventIsRejected() {
    assertThatThrownBy(() -> forked("{ after: -1, salt: 1 }"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("at least 0");
  }
}
