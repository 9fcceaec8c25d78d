package dev.faultline.protocols.coordination.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class CoordinationLabelsTest {
  @Test
  void aDeadResourceIsAnOutageOfTheLocksThatGuardIt() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system: { protocol: lock, nodes: { servers: 3, resources: 2 } }
workload: { service: locks, clients: 4, rate: 100/s, open: unlimited, keys: { count: 10000 }, work: 1ms }
faults: [{ at: 5s, for: 5s, crash: { target: r2 } }]
"""));

    assertThat(assertOutage(result, 5, 10, 0.5, 1.0 / 2)).containsExactly("resource r2");
  }

  @Test
  void aDeadHolderIsAnOutageOfItsLockUntilItsSessionExpires() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system: { protocol: lock, nodes: 3, config: { lease: 5s, heartbeat: 250ms } }
workload: { service: locks, clients: 4, rate: 40/s, open: unlimited, keys: { count: 4 }, work: 1ms }
faults: [{ on: { fact: Locked, node: c1, nth: 30 }, crash: { target: c1 } }]
"""));

    double crash = result.traffic().serviceLevels().faults().first() / 1e9;
    assertThat(assertOutage(result, crash, crash + 5, 0.6, 1.0 / 4))
        .singleElement()
        .asString()
        .matches("lock k[1-4]");
    // The waiters were redirected to the leader and queued, so no error explains their timeouts.
    assertThat(errors(result)).isEmpty();
  }

  @Test
  void aTreeWithoutAMajorityHasNoLeader() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 8s
system: { protocol: coordination, nodes: 2 }
workload: { clients: 2, rate: 10/s, timeout: 2s }
faults: [{ at: 2s, crash: { target: leader } }]
"""));

    assertThat(errors(result)).containsExactly("NotLeader");
  }
}
