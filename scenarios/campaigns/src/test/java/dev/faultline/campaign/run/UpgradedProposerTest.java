package dev.faultline.campaign.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Clients do not know that an upgrade took its role from a proposer, and go on asking it. */
class UpgradedProposerTest {
  private static final String TEXT =
      """
      seed: 1
      duration: 3s
      system: { protocol: paxos, nodes: 2, upgrade: { proposers: [n1] } }
      workload: { service: decision, clients: 6, rate: 40/s, keys: { count: 4 } }
      faults: [{ at: 1s, for: 50ms, upgrade: { target: n2 } }]
      checks: [linearizable, paxos]
      """;

  @Test
  @DisplayName("what it proposes after that is under ballots of a life of its own")
  void ballots() {
    Protocols protocols = Protocols.installed();
    Scenario scenario = new ScenarioLoader(protocols).parse(TEXT, "upgraded", List.of());
    SeedRun run = new SeedRunner(protocols).run(scenario);
    assertThat(run.result().violations()).isEmpty();
    assertThat(run.outcome()).isEqualTo(SeedOutcome.PASSED);
  }
}
