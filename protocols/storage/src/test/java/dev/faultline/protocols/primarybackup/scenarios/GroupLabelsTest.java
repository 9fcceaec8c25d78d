package dev.faultline.protocols.primarybackup.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class GroupLabelsTest {
  @Test
  void aDeadGroupIsAnOutageOfItsKeys() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system: { protocol: primary-backup, nodes: 6, config: { groups: 3 } }
workload: { clients: 4, rate: 100/s, open: unlimited, keys: { count: 1000 } }
faults: [{ at: 5s, for: 5s, crash: { target: group2 } }]
"""));

    assertThat(assertOutage(result, 5, 10, 0.5, 1.0 / 3)).containsExactly("group 2");
  }
}
