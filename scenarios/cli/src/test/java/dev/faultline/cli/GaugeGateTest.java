package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit on a gauge's time above zero, where the end of the run interrupts that time. */
class GaugeGateTest extends GatesFixture {
  /** Transactions are in doubt for about 10 ms, and the last one begins just before the end. */
  private static final String COMMITS =
      """
      duration: 3s
      system: { protocol: two-phase-commit, nodes: 3 }
      network: { latency: 5ms }
      operations:
        - { at: 500ms, client: c1, update: { write: [k1, k2], value: a } }
        - { at: 1s, client: c1, update: { write: [k1, k2], value: b } }
        - { at: 2975ms, client: c2, update: { write: [k3, k4], value: c } }
      checks: [{ gauge: { inDoubt: { lasts: "< 5s" } } }]
      """;

  @ParameterizedTest
  @CsvSource({
    "'', duration=3s, undecided",
    "'', recovery=false, undecided",
    "'', duration=8s, violation",
    "'for: 1s,', duration=3s, pass"
  })
  void aWaitThatTheEndCutsOffIsUndecided(String lasting, String setting, String verdict) {
    String crash = "on: { fact: VotedYes, node: n3, nth: 2 }, crash: { target: n1 }";

    assertThat(verdict(COMMITS, "faults=[{ " + lasting + crash + " }]", setting))
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"recovery=false", "faults=[{ at: 100ms, disk: { target: n2, sync: 2x } }]"})
  void aTransactionInProgressAtTheEndIsNoWait(String setting) {
    assertThat(verdict(COMMITS, setting)).isEqualTo("pass");
  }
}
