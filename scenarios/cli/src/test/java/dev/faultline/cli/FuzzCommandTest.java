package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SILENT;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.THROWING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.InterruptHandler;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** How campaigns end, in words and exit codes. */
@Tag("system")
class FuzzCommandTest extends Fuzzing {
  @Test
  void aSoundSystemPasses() {
    Answer answer = fuzz(shell.scenario(SOUND, CALM), "--seeds", "30");

    assertThat(answer.err()).isEmpty();
    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern("^PASS  sound  30 seeds in .* simulated\n")
        .contains("seeds         30 passed · 0 failed\n")
        .containsPattern("sometimes +(in every seed )?probe/wrote-often")
        .contains("facts         in every seed Wrote\n")
        .contains("gaps          probe/wrote-a-million never happened\n")
        .containsPattern(
            "again +./faultline fuzz .*sound.yaml --seeds 1..30 --out .*out --classpath ");
  }

  @Test
  void whatClientsHadNoTimeForIsCountedApart() {
    Path scenario =
        shell.scenario(
            SOUND,
            "network: { latency: 100ms }",
            "fuzz: { keep: [system, network, workload], faults: [] }");
    String few = "workload.timeout=500ms";

    assertThat(fuzz(scenario, "--seeds", "3", "--set", few).out())
        .contains("seeds         3 passed · 0 failed\n")
        .containsPattern("clients +[0-9]+ operations never started: their clients were busy")
        .containsPattern("not\\s+counting\\s+those\\s+behind\\s+a\\s+failed\\s+one");
    JsonNode told = campaign(fuzz(scenario, "--seeds", "3", "--set", few, "--json"));
    assertThat(told.get("clientBusy").asInt()).isPositive();
    assertThat(fuzz(scenario, "--seeds", "3", "--set", "workload.rate=3/s").out())
        .doesNotContain("clients  ");
  }

  @Test
  void aBugThatIsToBeFoundIsAsExpected() {
    Answer found =
        fuzz(shell.scenario(FORGETTING, CALM, "expect: violation"), "--seeds", "3", "--no-shrink");
    Answer missed = fuzz(shell.scenario(SOUND, CALM, "expect: violation"), "--seeds", "3");

    assertThat(found.code()).isZero();
    assertThat(found.out()).startsWith("VIOLATION, as expected  forgetting");
    assertThat(missed.code()).isEqualTo(1);
    assertThat(missed.out()).startsWith("PASS, not as expected  sound");
  }

  @Test
  void aFailureNamesTheStatedSettingThatWasDrawnWhereverItIsShown() {
    Path xml = folder.resolve("junit.xml");
    Path scenario = shell.scenario(SOUND, "fuzz: { config: { behaviour: throwing }, faults: [] }");

    Answer answer =
        fuzz(scenario, "--seeds", "2..2", "--shrink-runs", "5", "--junit-xml", xml.toString());

    Path files = only("sound", "exception");
    assertThat(
            List.of(
                answer.out(),
                Shell.read(files.resolve("failure.txt")),
                Shell.read(files.resolve("minimal.yaml")),
                Shell.read(xml)))
        .allSatisfy(text ->
            assertThat(text)
                .contains("behaviour: throwing; your scenario has sound")
                .contains("to keep your values, state them in fuzz.config"));
  }

  @Test
  void aSystemThatNeverAnswersIsNoPass() {
    Answer answer = fuzz(shell.scenario(SILENT, CALM, "recovery: false"), "--seeds", "5");

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out())
        .startsWith("UNDECIDED  silent")
        .contains("0 passed · 0 failed · 5 without a successful operation")
        .contains("no operation succeeded in any seed")
        .contains("linearizable was never evaluated");
  }

  @Test
  void whoeverInterruptsSeesWhatWasFound() {
    InterruptHandler soon = new Impatience(100);

    Answer passing = fuzz(shell.with(soon), shell.scenario(SOUND, CALM), "--seeds", "100000");
    Answer failing = fuzz(shell.with(soon), shell.scenario(THROWING, CALM), "--seeds", "9");

    assertThat(passing.code()).isEqualTo(2);
    assertThat(passing.out()).contains("; interrupted\n", "the campaign was interrupted");
    assertThat(failing.code()).isEqualTo(2);
    assertThat(failing.err()).contains("throwing.yaml was not started");
  }

  @Test
  void whoStopsAtAFailureIsNotToldWhatAPassWouldProve() {
    Path scenario = shell.scenario(FORGETTING, CALM);

    assertThat(fuzz(scenario, "--seeds", "3", "--no-shrink").out()).contains("\n  facts  ");
    assertThat(fuzz(scenario, "--seeds", "3", "--no-shrink", "--stop-after", "1").out())
        .contains("; failure limit reached\n")
        .doesNotContain("\n  facts  ", "\n  gaps  ", "\n  sometimes  ");
  }

  @Test
  void severalScenariosShareTheFailuresThatEndAll() {
    Path throwing = shell.scenario(THROWING, CALM, "expect: violation");
    Path forgetting = shell.scenario(FORGETTING, CALM);

    Answer answer =
        fuzz(throwing, forgetting.toString(), "--seeds", "9", "--stop-after", "2", "--no-shrink");

    assertThat(answer.out())
        .contains("VIOLATION, as expected  throwing  2 seeds in ")
        .doesNotContain("forgetting ");
    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.err()).isEqualTo("faultline: " + forgetting + " was not started\n");
  }

  @Test
  void theJUnitXmlHasATestCaseForEachGate() {
    Path xml = folder.resolve("junit.xml");
    Path scenario = shell.scenario(SOUND, CALM);
    String checks = "checks=[linearizable, { availability: { atLeast: 99% } }]";

    Answer answer = fuzz(scenario, "--seeds", "2", "--set", checks, "--junit-xml", xml.toString());

    assertThat(answer.code()).isZero();
    assertThat(Shell.read(xml)).contains("skipped=\"0\"", "name=\"availability\"");
  }
}
