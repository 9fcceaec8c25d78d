package dev.faultline.protocols.counter;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class CounterLabelsTest {
  @Test
  void aReplicatedCounterWithoutAMajorityHasNoLeader() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 8s
system: { protocol: counter, nodes: 2, config: { kind: replicated } }
workload: { clients: 2, rate: 10/s, timeout: 2s }
faults: [{ at: 2s, crash: { target: leader } }]
"""));

    assertThat(errors(result)).containsExactly("NotLeader");
  }
}
