package dev.faultline.protocols.cache.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class CacheLabelsTest {
  @Test
  void missesAndTheReadsThatJoinThemHaveTheSubjectsOfTheStore() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system:
  protocol: sharded-store
  nodes: { servers: 2, caches: 1 }
  config: { replicas: 1, shards: 2, table: { rows: 10, columns: [a] }, cache: { ttl: 1ms, coalescing: true } }
workload: { clients: 1, rate: 100/s, keys: { count: 10 }, mix: { get: 100% } }
faults: [{ at: 5s, for: 5s, crash: { target: n2 } }]
"""));

    // Hardly any read is a hit. Nine in ten reads of the dead shard wait for another read.
    assertThat(assertOutage(result, 5, 10, 1, 1.0 / 2)).containsExactly("shard 2");
  }
}
