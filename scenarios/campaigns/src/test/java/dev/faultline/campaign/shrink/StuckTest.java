package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.StuckProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A system that can be stuck in two ways, of which one takes a single crash. */
@Tag("system")
class StuckTest {
  private static final Protocols PROTOCOLS = Protocols.of(List.of(new StuckProtocol()));
  private static final String TWO_CRASHES =
      """
      duration: 1s
      system: { protocol: stuck, nodes: 3 }
      workload: { service: register, clients: 2, rate: 10/s, mix: { write: 100% } }
      faults:
        - { at: 200ms, for: 10ms, crash: { target: n2 } }
        - { at: 400ms, for: 10ms, crash: { target: n2 } }
      """;

  private static final String THE_OTHER =
      """
      duration: 1s
      system: { protocol: stuck, nodes: 3 }
      workload: { service: register, clients: 2, rate: 10/s, mix: { write: 100% } }
      faults:
        - { at: 400ms, for: 10ms, crash: { target: n1 } }
      """;

  @Test
  @DisplayName("who is refused stays refused, though a failure with fewer faults is near")
  void refusalsStay() {
    ShrinkResult minimal = small(TWO_CRASHES);

    assertThat(minimal.violation().message())
        .endsWith(": n1 leads, servers keep sending Copied, Copy, Refused");
    assertThat(minimal.scenario().faults()).hasSize(2);
  }

  @Test
  @DisplayName("who has no leader gets none")
  void nobodyLeads() {
    ShrinkResult minimal = small(THE_OTHER);

    assertThat(minimal.violation().message()).contains(": nobody leads");
    assertThat(minimal.scenario().faults()).hasSize(1);
  }

  private static ShrinkResult small(String text) {
    Scenario failing = new ScenarioLoader(PROTOCOLS).parse(text, "stuck.yaml", List.of());
    return new Shrinker(PROTOCOLS, "9.9", new ShrinkLimits(4_000, Duration.ofMinutes(10)))
        .shrink(failing)
        .orElseThrow();
  }
}
