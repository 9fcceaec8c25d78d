package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.REMEMBERING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.WrittenPage;
import dev.faultline.output.support.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page and the trace are made by a second run, which has to be the one that was judged. */
class RepeatedRunTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @Test
  void filesOfAnotherRunAreLeftOut() {
    Answer answer = shell.probe("run", shell.scenario(REMEMBERING), "--trace");

    assertThat(answer.code()).isEqualTo(ExitCode.NONDETERMINISM);
    assertThat(answer.err())
        .startsWith("faultline: nondeterminism: the same seed ran differently")
        .containsPattern("between event [1-9][0-9]* and event [1-9]")
        .hasLineCount(1);
    Path results = shell.results("remembering", 1);
    assertThat(results.resolve("result.json")).exists();
    assertThat(results.resolve("report.html")).doesNotExist();
    assertThat(results.resolve("trace.jsonl")).doesNotExist();
  }

  @Test
  void aComparisonNamesTheSideThatDiffers() {
    Answer answer =
        shell.probe(
            "compare",
            shell.scenario(SOUND),
            "--with=system.config.behaviour=remembering",
            "--out=" + shell.file("out"));

    assertThat(answer.code()).isEqualTo(ExitCode.NONDETERMINISM);
    assertThat(answer.err())
        .startsWith("faultline: nondeterminism: with behaviour=remembering: ")
        .hasLineCount(1);
  }

  @Test
  void aCampaignLeavesAnotherRunOutOfItsPage() throws IOException {
    Path scenario =
        shell.scenario(
            REMEMBERING, "checks: [{ latency: { max: '< 1us' } }]", "fuzz: { keep: [checks] }");

    Answer answer =
        shell.probe(
            "fuzz",
            scenario,
            "--seeds=1",
            "--no-shrink",
            "--no-canary",
            "--out=" + shell.file("out"));

    assertThat(answer.code()).isEqualTo(ExitCode.NONDETERMINISM);
    assertThat(answer.err()).contains("ran differently when it was repeated for report.html");
    assertThat(answer.err()).contains("because it replays with another fingerprint");
    assertThat(answer.out()).doesNotContain("found.yaml");
    assertThat(WrittenPage.read(shell.file("out/remembering/fuzz/report.html")).labels()).isEmpty();
  }

  @Test
  void aRunThatWentOnIsComparedUpToItsViolation() {
    Answer answer = shell.probe("run", shell.scenario(FORGETTING), "--keep-going");

    assertThat(answer.err()).isEmpty();
    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(shell.results("forgetting", 1).resolve("report.html")).exists();
  }
}
