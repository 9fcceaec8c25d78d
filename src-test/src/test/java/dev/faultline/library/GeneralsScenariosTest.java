package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import org.junit.jupiter.api.Test;

class GeneralsScenariosTest {
  @Test
  void recoveryProbesAloneDoNotMakeARunPass() {
    InProcess.Done run = withTwoGeneralsDownFrom("0s");

    assertThat(run.output()).containsIgnoringWhitespaces("in every agreement of the load");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void aRunPassesOnTheAgreementsThatWereNotWaived() {
    InProcess.Done run = withTwoGeneralsDownFrom("5s");

    assertThat(run.output()).contains("waived");
    assertThat(run.exit()).isZero();
  }

  @Test
  void theExplanationShowsTheLieBeforeTheDecisionThatItChanged() {
    assertThat(InProcess.run("explain", "generals/signed-two-traitors-of-four").output())
        .containsSubsequence(
            "n2 lied to n3: 'opposite' in place of its Relay",
            "n3 runs the timer 'end of round': openAgreements 1 → 0; decided to retreat")
        .containsOnlyOnce("lied to");
  }

  @Test
  void aShortenedExplanationKeepsTheLie() {
    assertThat(InProcess.run("explain", "generals/flaw-y01-late-order").output())
        .containsSubsequence("n1 lied to n2", "late", "n2 received retreat from n1");
  }

  @Test
  void theExplanationShowsAnOmissionIfOneAgreementIsOpen() {
    assertThat(explainAttack("nothing", "290ms")).contains("0.201 s  n3 lied to n2: 'nothing'");
  }

  @Test
  void theExplanationLeavesOutTheLieOfAConcurrentAgreement() {
    assertThat(explainAttack("opposite", "150ms"))
        .contains("0.201 s  n3 lied to n2")
        .containsOnlyOnce("lied to");
    assertThat(explainAttack("nothing", "150ms"))
        .contains("n3 becomes a traitor and sends no messages")
        .doesNotContain("lied to");
  }

  @Test
  void theExplanationFollowsALateMessageToItsLie() {
    assertThat(explainAttack("opposite, after: 20ms", "150ms"))
        .contains("0.201 s  n3 lied to n2")
        .containsOnlyOnce("lied to");
  }

  /** Explains why an attack that is proposed at 100 ms fails. Relays follow 101 ms later. */
  private static String explainAttack(String lie, String nextProposal) {
    return InProcess.run(
            "explain",
            "generals/oral-one-traitor-of-three",
            "--set",
            "workload.clients=2",
            "--set",
            "workload.timeout=120ms", // an agreement outlives its operation
            "--set",
            "operations=[{ at: 100ms, client: c1, attack: {} }, { at: "
                + nextProposal
                + ", client: c2, retreat: {} }]",
            "--set",
            "faults[0].traitor.lies=[{ send: " + lie + " }]")
        .output();
  }

  private static InProcess.Done withTwoGeneralsDownFrom(String time) {
    return InProcess.run(
        "run",
        "generals/calm",
        "--no-files",
        "--set",
        "checks=[generals]",
        "--set",
        "faults=[{ at: " + time + ", crash: { target: [n3, n4] } }]");
  }
}
