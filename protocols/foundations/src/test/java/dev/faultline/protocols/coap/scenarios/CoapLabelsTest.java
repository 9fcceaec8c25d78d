package dev.faultline.protocols.coap.scenarios;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class CoapLabelsTest {
  @Test
  void aDeadServerIsAnOutageOfItsResources() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 10m
system: { protocol: coap, nodes: 3 }
workload: { clients: 30, rate: 3/s, keys: { count: 1000 }, timeout: 100s }
faults: [{ at: 2m, for: 5m, crash: { target: n2 } }]
"""));

    assertThat(assertOutage(result, 120, 420, 5, 1.0 / 3)).containsExactly("server n2");
    assertThat(errors(result)).containsExactly("MAX_RETRANSMIT");
  }
}
