package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only draws from default ranges may skip the loader's validation of each section. */
class PinnedScenarioSectionsTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static boolean drawsValidSections(String... settings) {
    Scenario base =
        new ScenarioLoader(PROTOCOLS)
            .parse("system: { protocol: raft }\nworkload: {}", "base", List.of(settings));
    return PinnedScenarioSections.of(base, PROTOCOLS).drawsValidSections(PROTOCOLS);
  }

  @Test
  void defaultRangesAreValidByConstruction() {
    assertThat(drawsValidSections()).isTrue();
  }

  /** {@link TargetedSeedsTest} relies on the empty section for its reference. */
  @ParameterizedTest
  @ValueSource(strings = {"fuzz={}", "fuzz.clients=3", "fuzz.keep=[workload]"})
  void whatTheUserStatesNeedsTheLoader(String setting) {
    assertThat(drawsValidSections(setting)).isFalse();
  }
}
