package dev.faultline.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class BlockCampaignTest {
  @Test
  void campaignsAddLongFaultsOfTheAllowedKindsWithinTheBudget() {
    Scenario base =
        Scenarios.parse(
"""
system: { protocol: block-store, nodes: 6, config: {} }
duration: 150s
network: { racks: [r1, r2] }
workload: { clients: 3, rate: 1/s, timeout: 1m, keys: { count: 5 } }
fuzz: { faults: [pause, disk] }
""");
    List<Scenario> drawn =
        LongStream.range(2, 40)
            .mapToObj(seed -> new Swarm(Scenarios.PROTOCOLS).scenario(base, seed))
            .toList();

    assertThat(drawn).allMatch(scenario -> FaultBudgetCheck.permits(scenario, Scenarios.PROTOCOLS));
    assertThat(drawn.stream().flatMap(scenario -> scenario.faults().stream()).map(Fault::id))
        .contains("pause-long-1", "disk-long-1")
        .allMatch(id -> id.matches("(pause|disk)-.*"));
  }
}
