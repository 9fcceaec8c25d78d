package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.LOOPING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SILENT;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.THROWING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code faultline explain}: what led to a violation, as text. */
@Tag("system")
class ExplainCommandTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private String explained(Path scenario) {
    Answer answer = shell.probe("explain", scenario);
    assertThat(answer.code()).isZero();
    assertThat(answer.err()).isEmpty();
    return answer.out();
  }

  @Test
  @DisplayName("the violation comes first, then numbered steps, then the command that replays it")
  void facts() {
    assertThat(explained(shell.scenario(FORGETTING)))
        .startsWith("Wrote[version=3] comes after Wrote[version=4]\n\n  1  ")
        .containsPattern("  1  0\\.[0-9]{3} s  n1 gets Request.*: number 3 → 4; wrote \\(version 4")
        .containsPattern("  2  0\\.[0-9]{3} s  n1 gets Request.*: number 4 → 5; wrote \\(version 3")
        .contains("\n  replay        ./faultline run ");
  }

  @Test
  @DisplayName("a fault is told when it hit somebody in the story, and left out elsewhere")
  void faults() {
    Path scenario =
        shell.write(
            "faults.yaml",
            """
            duration: 2s
            system: { protocol: probe, nodes: 3, config: { behaviour: forgetting } }
            workload: { service: register, clients: 3, rate: 50/s, mix: { write: 100% } }
            faults:
              - { at: 10ms, for: 5ms, pause: { target: n2 } }
              - { at: 20ms, for: 5ms, crash: { target: n3 } }
              - { on: { fact: Wrote, nth: 4 }, for: 5ms, pause: { target: n1 } }
              - { at: 1900ms, for: 5ms, pause: { target: n1 } }
            """);

    assertThat(explained(scenario)).containsOnlyOnce("n1 pauses").doesNotContain("n2", "n3");
  }

  @Test
  @DisplayName("of an exception it tells which message led to it, and shows where it was thrown")
  void exception() {
    assertThat(explained(shell.scenario(THROWING)))
        .startsWith("n1 threw java.lang.IllegalStateException: five is too many while handling")
        .containsPattern(" [0-9]+  0\\.[0-9]{3} s  n1 .*Request.*throws")
        .contains("at dev.faultline.testkit.ProbeProtocol$Server.receive(ProbeProtocol.java:");
  }

  @Test
  @DisplayName("where nothing ever succeeds, it says so")
  void outage() {
    assertThat(explained(shell.scenario(SILENT)))
        .contains("no write of c", "no client has got anything done");
  }

  @Test
  @DisplayName("of code that never returns it tells the event that led there")
  void hang() {
    Answer answer = shell.probe("explain", shell.scenario(LOOPING), "--hang-after", "200ms");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .startsWith("a handler of seed 1 never returned")
        .containsPattern("n1 .*, and never returns");
  }

  @Test
  @DisplayName("where most messages are lost, that is told")
  void losses() {
    Path scenario =
        shell.write(
            "deaf.yaml",
            """
            duration: 1s
            system: { protocol: probe, nodes: 3 }
            network: { loss: 100% }
            checks: [{ availability: { atLeast: 50% } }]
            workload: { service: register, clients: 1, rate: 50/s }
            """);

    assertThat(explained(scenario)).containsPattern("Of ([0-9]+) messages \\1 reach nobody");
  }

  @Test
  @DisplayName("a run without a violation has its faults to tell")
  void faultsWithoutViolation() {
    Path scenario =
        shell.write(
            "quiet.yaml",
            """
            duration: 1s
            system: { protocol: probe, nodes: 3 }
            workload: { service: register, clients: 1, rate: 50/s }
            faults: [{ at: 100ms, for: 50ms, pause: { target: n2 } }]
            """);

    assertThat(explained(scenario)).contains("faults", "pause n2");
  }

  @Test
  @DisplayName("a run without a violation has none to explain")
  void passing() {
    assertThat(explained(shell.scenario(SOUND)))
        .startsWith("No rule was broken\n")
        .contains("\n  replay        ./faultline run ");
  }

  @Test
  @DisplayName("a recorded run can be named by its folder and by any file in it, the page too")
  void recorded() {
    shell.probe("run", shell.scenario(FORGETTING));
    Path run = shell.results("forgetting", 1);
    String told = explained(run);

    assertThat(told).startsWith("Wrote[version=3] comes after Wrote[version=4]\n");
    assertThat(explained(run.resolve(ReportPage.FILE)).lines().limit(4))
        .containsExactlyElementsOf(told.lines().limit(4).toList());
  }

  @Test
  @DisplayName("what is no scenario gets one line: what was given, and what is wrong with it")
  void badInput() throws IOException {
    shell.probe("run", shell.scenario(FORGETTING));
    Path run = shell.results("forgetting", 1);
    Path page = Files.copy(run.resolve(ReportPage.FILE), shell.file(ReportPage.FILE));
    Path picture = shell.write("picture.yaml", "");
    Files.write(picture, new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, 1});
    String whole = Shell.read(run.resolve("scenario.yaml"));
    Path truncated = shell.write("truncated.yaml", whole.substring(0, whole.length() / 2));

    assertRefused(shell.file("missing.yaml"), "there is no such file");
    assertRefused(page, "is a report with no scenario file beside it");
    assertRefused(picture, "not a text file");
    assertRefused(shell.write("notes.txt", "Ask Ada."), "expected a scenario");
    assertRefused(truncated, "truncated.yaml:");
  }

  private void assertRefused(Path given, String why) {
    Answer answer = shell.probe("explain", given);
    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err()).startsWith(given.toString()).contains(why).hasLineCount(1);
  }
}
