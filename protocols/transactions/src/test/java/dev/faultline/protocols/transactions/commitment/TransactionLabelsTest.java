package dev.faultline.protocols.transactions.commitment;

import static dev.faultline.testkit.scenario.ServiceLevelAssertions.assertOutage;
import static dev.faultline.testkit.scenario.ServiceLevelAssertions.errors;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Test;

class TransactionLabelsTest {
  @Test
  void aDeadParticipantIsAnOutageOfTheTransactionsThatNeedIt() {
    RunResult result =
        Scenarios.run(
            Scenarios.parse(
"""
duration: 15s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: bank, clients: 4, rate: 100/s, open: unlimited, keys: { count: 30000 }, mix: { transfer: 100% } }
faults: [{ at: 5s, for: 5s, crash: { target: n2 } }]
checks: [two-phase-commit]
"""));

    // A transfer avoids one of three participants if both of its accounts do.
    assertThat(assertOutage(result, 5, 10, 0.5, 1 - 4.0 / 9))
        .containsExactlyInAnyOrder(
            "participant set n2", "participant set n2+n3", "participant set n2+n4");
    assertThat(errors(result)).containsExactly("Aborted");
  }
}
