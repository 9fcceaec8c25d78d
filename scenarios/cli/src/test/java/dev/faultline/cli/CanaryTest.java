package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.COUNTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.INTERRUPTED;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.THREADED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.testkit.ProbeProtocol;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Some of the seeds once more in a second JVM. */
@Tag("system")
class CanaryTest extends Fuzzing {
  @Test
  void theCanaryFindsWhatDependsOnTheProcess() {
    Answer answer = fuzzWithCanary(shell.scenario(COUNTING, CALM), "--seeds", "3");

    assertThat(answer.code()).isEqualTo(3);
    assertThat(answer.out())
        .contains("ran differently in a second JVM", "first in event ", "stamp=")
        .containsPattern("replay +./faultline run .*/nondeterminism/scenario.yaml --verify ");
  }

  @Test
  void theCanaryComparesWithTheRunsOfTheCampaign() {
    Answer answer = fuzzWithCanary(shell.scenario(THREADED, CALM), "--seeds", "3");

    assertThat(answer.code()).isEqualTo(3);
    assertThat(answer.out())
        .contains("ran differently in the campaign and alone", "not reproduced in isolation");
  }

  @Test
  void whoeverInterruptsTheCanaryKeepsTheCampaign() {
    InterruptHandler pressed =
        new InterruptHandler() {
          @Override
          public void listen() {
            ProbeProtocol.CTRL_C.set(false);
          }

          @Override
          public boolean happened() {
            return ProbeProtocol.CTRL_C.get();
          }
        };

    Path scenario = shell.scenario(INTERRUPTED, CALM);
    Answer answer = fuzzWithCanary(shell.with(pressed), scenario, "--seeds", "3");

    assertThat(answer.err()).isEmpty();
    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("determinism was not checked: interrupted");
  }

  @Test
  void withoutTheCanaryNothingIsAsExpected() {
    Path scenario = shell.scenario(INTERRUPTED, CALM);
    Path xml = folder.resolve("fuzz.xml");

    Answer answer = fuzzWithCanary(scenario, "--seeds", "3", "--junit-xml", xml.toString());

    assertThat(answer.code()).isEqualTo(70);
    assertThat(answer.err()).startsWith("faultline: cannot compare with a second JVM: ");
    assertThat(Shell.read(xml))
        .contains("errors=\"1\"", "the runs could not be compared with a second JVM");
  }

  @Test
  void nondeterminismIsNeverAsExpected() {
    Path scenario = shell.scenario(COUNTING, CALM, "expect: undecided");
    Path xml = folder.resolve("fuzz.xml");

    Answer answer = fuzzWithCanary(scenario, "--seeds", "3", "--junit-xml", xml.toString());

    assertThat(answer.code()).isEqualTo(3);
    assertThat(Shell.read(xml)).contains("failures=\"1\"", "ran differently in a second JVM");
  }

  @Test
  void theCanaryLeavesASoundSystemAlone() {
    assertThat(fuzzWithCanary(shell.scenario(SOUND, CALM), "--seeds", "3").code()).isZero();
  }
}
