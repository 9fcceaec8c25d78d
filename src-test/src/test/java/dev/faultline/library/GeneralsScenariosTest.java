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
            "n2 lied to n3: 'opposite' in place of its Relay", "n3 decided to retreat")
        .containsOnlyOnce("lied to");
  }

  @Test
  void aShortenedExplanationKeepsTheLie() {
    assertThat(InProcess.run("explain", "generals/flaw-y01-late-order").output())
        .containsSubsequence("n1 lied to n2", "late", "n2 received retreat from n1");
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
