package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirstDifferenceTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String TEXT =
      """
      duration: 3s
      system: { protocol: raft, nodes: 3 }
      operations:
        - { at: 1s, client: c1, put: { key: k1, value: v1 } }
        - { at: 2s, client: c1, get: { key: k1 } }
      """;

  private static Scenario scenario(String... settings) {
    return new ScenarioLoader(PROTOCOLS).parse(TEXT, "test", List.of(settings));
  }

  private static Optional<FirstDifference> difference(String... settings) {
    return FirstDifference.between(scenario(), scenario(settings), false, PROTOCOLS);
  }

  @Test
  void theSameRunHasNone() {
    assertThat(difference()).isEmpty();
    assertThat(difference("bounds.events=100000")).isEmpty();
  }

  @Test
  void itIsTheFirstStepThatIsOtherwise() {
    FirstDifference found = difference("operations[1]=null").orElseThrow();

    assertThat(found.time()).isEqualTo(2_000_000_000L);
    assertThat(found.first()).isEqualTo("c1 is asked for Get[key=k1]");
    assertThat(found.second()).isNotEqualTo(found.first());
  }

  @Test
  void aRunThatEndsSoonerDiffersThere() {
    FirstDifference found = difference("bounds.events=20").orElseThrow();

    assertThat(found.event()).isBetween(20L, 22L);
    assertThat(found.second()).isEqualTo("nothing");
  }
}
