package dev.faultline.protocols.blocks.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class FileLabelsTest {
  @Test
  void blocksWithoutALiveReplicaAreAnErrorRateAndNoOutage() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 2m
system: { protocol: block-store, nodes: 3, config: { preloadedBlocks: 300, hdfs: { dfs.blocksize: 1m, dfs.replication: 1 } } }
workload: { clients: 4, rate: 2/s, timeout: 1m, mix: { fetch: 100% } }
faults: [{ at: 10s, kill: { target: n1 } }]
"""));

    assertThat(errors(result)).containsExactly("BlockMissingException");
    assertThat(result.traffic().serviceLevels().outages()).isEmpty();
  }
}
