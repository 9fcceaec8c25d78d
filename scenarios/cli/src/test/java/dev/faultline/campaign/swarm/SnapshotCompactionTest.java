package dev.faultline.campaign.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzzes snapshot isolation with {@code compactEvery}, which default campaigns leave unset. */
@Tag("system")
class SnapshotCompactionTest {
  /** Participants restart so quickly that open transactions still need their old versions. */
  private static final String SCENARIO =
      """
      duration: 2s
      system:
        protocol: two-phase-commit
        nodes: 4
        config: { isolation: snapshot-isolation, compactEvery: 1 }
      workload: { service: list-append, clients: 20 }
      faults: [{ every: 100ms, for: 2ms, crash: { target: { random: 1, of: participants } } }]
      fuzz:
        config: { isolation: snapshot-isolation, compactEvery: { oneOf: [1, 5] } }
        faults: [crash]
        keep: [faults]
      """;

  @Test
  void oldVersionsSurviveCompactionAndCrashes() {
    Protocols protocols = Protocols.installed();
    Scenario base = new ScenarioLoader(protocols).parse(SCENARIO, "test.yaml", List.of());
    Swarm swarm = new Swarm(protocols);
    SeedRunner runner = new SeedRunner(protocols);

    for (long seed = 1; seed <= 20; seed++) {
      assertThat(runner.run(swarm.scenario(base, seed)).outcome())
          .as("seed %d", seed)
          .isEqualTo(SeedOutcome.PASSED);
    }
  }
}
