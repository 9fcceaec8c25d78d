package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The verdicts and warnings of gates on faults whose own figures are within the limit. */
@Tag("system")
class FaultGateWarningsTest extends GatesFixture {

  @Test
  void aHarmlessFaultDoesNotSplitAnIncident() {
    JsonNode result =
        result(
            THREE_SERVERS,
            "duration=20s",
            "system={ protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { policy: round-robin, workers: 1 } }",
            "workload={ clients: 2, rate: 60/s, arrivals: constant, work: 25ms, timeout: 1s }",
            "faults=[{ at: 2s, for: 10s, slow: { target: s1, factor: 1.8x } }, { at: 2050ms, for: 200ms, clock: { target: s2, drift: 1% } }, { at: 8s, for: 4s, crash: { target: s2 } }]",
            "checks=[{ requestsLost: '< 400' }]");

    assertThat(Verdicts.of(result)).isEqualTo("violation");
    assertThat(result.toString())
        .contains("between them: " + result.at("/ledger/timedOut").asInt());
  }

  @ParameterizedTest
  @CsvSource({"'', weak", "'for: 2s,', pass"})
  void aFaultThatOutlastsTheRunWithoutADipCausesAWarning(String lasting, String verdict) {
    assertThat(
            verdict(
                THREE_SERVERS,
                "faults=[{ at: 15s, " + lasting + " slow: { target: s1, factor: 1.1x } }]",
                "checks=[{ timeToRecover: '< 30s' }]"))
        .isEqualTo(verdict);
  }

  /** Either crash loses about 90 requests: 3 s at 30/s. */
  @ParameterizedTest
  @CsvSource({"at: 17s, undecided", "'at: 10s, for: 3s', pass"})
  void lossesThatGoOnAtTheEndOfTheRunLeaveTheGateUndecided(String when, String verdict) {
    assertThat(
            verdict(
                THREE_SERVERS,
                "faults=[{ " + when + ", crash: { target: s1 } }]",
                "checks=[{ requestsLost: '< 200' }]"))
        .isEqualTo(verdict);
  }

  /** The participant is down for 4 s, but a success on the other one ends the outage before. */
  @ParameterizedTest
  @CsvSource({"5/s, 3.5s, weak", "50/s, 3.5s, violation", "5/s, 4.5s, pass"})
  void aRecoveryThatFewOperationsShowCausesAWarning(String rate, String limit, String verdict) {
    String participantDown =
        """
        seed: 8
        duration: 15s
        system: { protocol: two-phase-commit, nodes: 3 }
        workload: { service: txn, clients: 4, open: unlimited, rate: %s, timeout: 3s, keys: { count: 1000 } }
        faults: [{ at: 5s, for: 4s, crash: { target: n2 } }]
        checks: [{ timeToRecover: '< %s' }]
        """;

    assertThat(verdict(participantDown.formatted(rate, limit))).isEqualTo(verdict);
  }
}
