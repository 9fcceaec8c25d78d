package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When {@code writesLost} and {@code executedTwice} hold, and when they do not. */
@Tag("system")
class WritesGateTest extends GateScenarios {
  /** A wipe violates an invariant, which would stop the run before the gate is judged. */
  private static final String ONLY_THE_GATE = "skipChecks=[primary-backup, linearizable]";

  @Test
  void theWritesOfAPrimaryThatStartsOverAreLost() {
    assertThat(
            run(
                PAIR,
                ONLY_THE_GATE,
                "faults=[{ at: 1s, for: 4s, crash: { target: n2 } },"
                    + " { at: 3s, for: 1s, wipe: { target: n1 } }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void aPrimaryThatStartsOverTwiceLosesTheWritesOfBothLogs() {
    String twice =
        "faults=[{ at: 100ms, crash: { target: n2 } }, { at: 2.5s, for: 10ms, wipe: { target: n1 } },"
            + " { at: 5s, for: 10ms, wipe: { target: n1 } }]";

    // Twenty writes a second for five seconds, less those that were open at a wipe.
    assertThat(run(PAIR, ONLY_THE_GATE, twice, "workload.arrivals=constant"))
        .containsPattern("writes lost: (9[0-9]|100),");
  }

  @Test
  void noLostWriteIsNoProofAfterAWipeOrInTheMiddleOfAFailover() {
    String lateCrash = "faults=[{ at: 5.7s, crash: { target: n1 } }]";

    assertThat(run(PAIR, ONLY_THE_GATE, "faults=[{ at: 3s, for: 1s, wipe: { target: n2 } }]"))
        .startsWith("UNDECIDED");
    assertThat(run(PAIR, lateCrash, "recovery=false")).startsWith("UNDECIDED");
    assertThat(run(PAIR, lateCrash)).startsWith("PASS");
  }

  @Test
  void aComparisonShowsLostWritesOnlyIfThereAreAny() {
    Shell shell = Shell.in(folder);
    String file = shell.write("pair.yaml", PAIR).toString();
    String other = "network.latency=2ms";
    String wipe =
        "faults=[{ at: 1s, for: 4s, crash: { target: n2 } }, { at: 3s, for: 1s, wipe: { target: n1 } }]";

    assertThat(shell.run("compare", file, "--with", other, "--no-files").out())
        .containsPattern("syncs\n");
    assertThat(shell.run("compare", file, "--set", wipe, "--with", other, "--no-files").out())
        .containsPattern("syncs +writes\n");
  }

  @Test
  void hintsThatAreStrandedAtADeadServerMayBeLost() {
    String stranded =
        """
        duration: 8s
        system: { protocol: primary-backup, nodes: 9, config: { groups: 3, whenUnreachable: diverge } }
        workload: { service: kv, clients: 8, rate: 40/s, mix: { put: 100% }, timeout: 2s, keys: { count: 100000 } }
        faults:
          - { at: 1s, for: 5s, crash: { target: group2 } }
          - { at: 4s, crash: { target: n1 } }
        checks: [{ writesLost: "<= 0" }]
        skipChecks: [primary-backup, linearizable]
        """;

    assertThat(run(stranded)).startsWith("UNDECIDED").contains("had not reached their servers");
    assertThat(run(stranded, "faults[1].for=1s")).startsWith("PASS");
  }

  @Test
  void aLateRetryOverALossyLinkIsSeenWithoutAnyFault() {
    assertThat(
            run(
                FOUR_SERVERS,
                "duration=6s",
                "network={ latency: 100us, loss: 0.1%, tcp: false }",
                "system.config={ workers: 8, clients: { attemptTimeout: 4s, retries: { on: [timeout] } } }",
                "workload={ clients: 4, rate: 10000/s, work: 1ms, timeout: 10s }",
                "checks=[{ executedTwice: \"< 90\" }]"))
        .startsWith("VIOLATION");
  }

  @Test
  void duplicatesMayWaitAtAServerThatIsPausedToTheEnd() {
    String[] paused = {
      "duration=6s",
      "system.config.balancers={ attemptTimeout: 200ms, retries: { on: [timeout] } }",
      "faults=[{ at: 3s, pause: { target: s1 } }]",
      "checks=[{ executedTwice: \"<= 0\" }]",
      "recovery=false"
    };

    assertThat(run(FOUR_SERVERS, paused))
        .startsWith("UNDECIDED")
        .contains("may still delay further requests");
  }
}
