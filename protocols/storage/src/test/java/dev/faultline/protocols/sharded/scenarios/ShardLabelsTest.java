package dev.faultline.protocols.sharded.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class ShardLabelsTest {
  @Test
  void aDeadServerIsAnOutageOfItsOnlyShard() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system: { protocol: sharded-store, nodes: 4, config: { replicas: 1, partitioning: hash, shards: 4 } }
workload: { clients: 4, rate: 100/s, keys: { count: 1000 }, mix: { get: 50%, put: 50% } }
faults: [{ at: 5s, for: 5s, crash: { target: n2 } }]
"""));

    assertThat(assertOutage(result, 5, 10, 0.5, 1.0 / 4)).containsExactly("shard 2");
  }

  @Test
  void aShardWithoutAMajorityHasNoLeader() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 8s
system: { protocol: sharded-store, nodes: 3, config: { shards: 1 } }
workload: { clients: 4, rate: 20/s, timeout: 2s, mix: { put: 100% } }
faults: [{ at: 2s, crash: { target: [n1, n2] } }]
"""));

    assertThat(errors(result)).containsExactly("NotLeader");
  }
}
