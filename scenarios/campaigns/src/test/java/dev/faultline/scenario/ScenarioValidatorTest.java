package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioValidatorTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Scenario VALID =
      parse(
          """
          duration: 2s
          system: { protocol: raft, nodes: 3 }
          faults: [{ at: 1s, crash: { target: n3 } }]
          """);

  private final ScenarioValidator validator = new ScenarioValidator(PROTOCOLS);

  private static Scenario parse(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "test", List.of());
  }

  @Test
  void acceptsWhatTheLoaderRead() {
    assertThat(validator.problem(VALID)).isEmpty();
  }

  @Test
  void rejectsAFaultOfARemovedServer() {
    Scenario smaller = VALID.edited(draft -> draft.system = draft.system.resized(2, 0));

    assertThat(validator.problem(smaller).orElseThrow()).startsWith("faults[0]").contains("n3");
  }

  @Test
  void rejectsAFaultAfterTheEnd() {
    Scenario shorter = VALID.edited(draft -> draft.duration = Duration.ofMillis(500));

    assertThat(validator.problem(shorter).orElseThrow()).startsWith("faults[0].at");
  }

  @Test
  void rejectsWhatWouldLoadAsAnotherScenario() {
    List<NodeId> withGap = List.of(VALID.system().nodes().get(0), VALID.system().nodes().get(2));
    Scenario renumbered =
        VALID.edited(draft -> {
          draft.system = draft.system.withServers(withGap, List.of());
          draft.faults = List.of();
        });

    assertThat(validator.accepts(renumbered)).isFalse();
  }

  @Test
  void aSeedWhoseGeneratedScenarioIsInvalidRunsAsWrittenAndTheUserIsTold() {
    Scenario base =
        parse(
            """
            duration: 20s
            system: { protocol: raft }
            workload: {}
            checks: [{ availability: { atLeast: 50%, window: 10s } }]
            fuzz: { keep: [checks], duration: 1s }
            """);
    Swarm swarm = new Swarm(PROTOCOLS);

    assertThat(validator.problem(swarm.draw(base, 2))).isEmpty();
    assertThat(swarm.neverDrawn(base))
        .singleElement()
        .asString()
        .contains("run the scenario as written: checks[0].availability.window");
  }
}
