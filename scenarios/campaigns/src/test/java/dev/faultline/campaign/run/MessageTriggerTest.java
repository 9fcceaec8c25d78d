package dev.faultline.campaign.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.FaultSpan;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that a message triggers. */
class MessageTriggerTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

  private static Scenario scenario(String trigger) {
    return LOADER.parse(
        """
        duration: 1s
        system: { protocol: raft, nodes: 3 }
        network: { latency: 5ms }
        faults: [{ TRIGGER, for: 2s, pause: { target: reporter } }]
        """
            .replace("TRIGGER", trigger),
        "triggered",
        List.of());
  }

  private static RunResult run(String trigger) {
    return new SeedRunner(PROTOCOLS).run(scenario(trigger)).result();
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "each"})
  void theSenderIsHitOneLatencyBeforeTheReceiver(String key) {
    FaultSpan sender = run(key + ": { message: RequestVote, when: sent }").faults().getFirst();
    FaultSpan receiver = run(key + ": { message: RequestVote }").faults().getFirst();

    assertThat(receiver.from() - sender.from()).isEqualTo(5_000_000);
    assertThat(receiver.nodes()).hasSize(1).isNotEqualTo(sender.nodes());
  }

  @Test
  void onlyTheMessagesOfTheNamedNodeCount() {
    NodeId follower = run("on: { message: AppendEntries }").faults().getFirst().nodes().getFirst();
    RunResult result = run("on: { message: AppendEntries, when: sent, node: " + follower + " }");

    assertThat(result.faults()).isEmpty();
    assertThat(result.computeIdleFaults()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "on: { message: Vote, node: n2, nth: 2, after: 3ms }",
        "each: { message: Vote, when: sent, chance: 10%, after: 0s..3ms }"
      })
  void isWrittenBack(String trigger) {
    Scenario scenario = scenario(trigger);
    String printed = new ScenarioWriter(PROTOCOLS).printBriefly(scenario);

    assertThat(printed).contains("message: Vote");
    assertThat(LOADER.parse(printed, "triggered", List.of())).isEqualTo(scenario);
  }

  @Test
  void aMisspelledTypeGetsTheNearestOne() {
    assertThatThrownBy(() -> scenario("on: { message: RequestVotes }"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("did you mean 'RequestVote'");
  }
}
