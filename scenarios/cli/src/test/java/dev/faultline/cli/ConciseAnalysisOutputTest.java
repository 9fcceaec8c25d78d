package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.tolerance.Assumption;
import dev.faultline.campaign.tolerance.Cell;
import dev.faultline.campaign.tolerance.Condition;
import dev.faultline.campaign.tolerance.Row;
import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.ToleranceSummary;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The default output of the commands that study a failure or a protocol. */
@Tag("system")
class ConciseAnalysisOutputTest {
  @TempDir private Path folder;
  private Shell shell;
  private Path failing;
  private String out;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
    failing = shell.scenario(Behaviour.FORGETTING);
    out = "--out=" + shell.file("out");
  }

  private static String firstLine(Answer answer) {
    return answer.out().lines().findFirst().orElseThrow() + "\n";
  }

  @Test
  void shrinkWordsTheFailureAsRunDoes() {
    Path minimal = shell.file("minimal.yaml");

    Answer shrunk = shell.probe("shrink", failing, "--out=" + minimal, "--shrink-runs=5");

    List<String> ofRun = shell.probe("run", minimal, "--no-files").out().lines().toList();
    assertThat(firstLine(shrunk)).startsWith("VIOLATION").isEqualTo(ofRun.getFirst() + "\n");
    assertThat(shrunk.out())
        .contains(ofRun.stream().filter(line -> line.matches(" +[\\d.]+ s  .*")).toList())
        .contains("shrunk from", "run limit reached", "Shrink more: ")
        .containsPattern("Reproduce: +./faultline replay ");
    assertThat(shell.probe("shrink", failing, "--out=" + minimal, "--shrink-runs=5", "-q").out())
        .isEqualTo(firstLine(shrunk));
  }

  @Test
  void likelihoodLeavesOutItsMethod() {
    Answer answer = shell.probe("likelihood", failing, "--runs=200", out);

    assertThat(answer.out())
        .startsWith(firstLine(shell.probe("run", failing, "--no-files")))
        .contains(" passes", "at the start", "Report: ")
        .doesNotContain("held fixed");
    assertThat(shell.probe("likelihood", failing, "--open", "--no-files").err())
        .contains("--open cannot be combined with --no-files");
  }

  @Test
  void aWhatIfReplayOpensWithTheVerdictOfTheModifiedRun() {
    shell.probe("run", failing);
    Path recorded = shell.results("forgetting", 1);

    assertThat(shell.probe("replay", recorded, "--set=system.config.behaviour=sound", out).out())
        .startsWith("PASS  with system.config.behaviour=sound; the recorded run violated ")
        .contains("latency p99")
        .doesNotContain("fingerprint")
        .endsWith("Report: " + shell.file("out/forgetting/what-if-seed-1/report.html") + "\n");
    assertThat(shell.probe("replay", recorded, "--set=workload.timeout=9s", "--no-files").out())
        .startsWith(firstLine(shell.probe("run", failing, "--no-files")))
        .contains("The change has no effect on this run.", "Reproduce: ")
        .doesNotContain("latency p99");
    assertThat(shell.probe("replay", recorded, "--open").err()).contains("--open requires --set");
  }

  @Test
  void aWhatIfReplayThatPassesAgainstTheExpectationSaysSo() {
    shell.probe("run", shell.scenario(Behaviour.FORGETTING, "expect: violation"));

    Answer answer =
        shell.probe(
            "replay",
            shell.results("forgetting", 1),
            "--set=system.config.behaviour=sound",
            "--no-files");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out()).startsWith("PASS").contains("\nExpected ");
  }

  @Test
  void toleratesDescribesOnlyWhatBreaksInsideTheBudget() {
    Answer answer = tolerates(out);

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .startsWith("BROKEN INSIDE ITS BUDGET  probe fails when ")
        .contains("messages-arrive-twice-inside-30.yaml", "Examples: ")
        .doesNotContain("-beyond-");
    assertThat(tolerates("--no-files").out()).contains("versions-grow)").doesNotContain("Examples");
  }

  private Answer tolerates(String option) {
    return shell.probe(
        "tolerates",
        Path.of("probe"),
        "--nodes=1",
        "--seeds=1",
        "--shrink-runs=1",
        "--set=system.config.behaviour=forgetting",
        "--set=duration=3s",
        option);
  }

  @Test
  void toleratesGivesNoAllClearIfOneSeedIsUndecided() {
    Condition lossy = new Condition("20 %", List.of(), /* served= */ true);
    Cell cell = new Cell(lossy, 5, 0, 0, /* undecided= */ 1, 1, Optional.empty());
    Assumption assumption =
        new Assumption("messages are lost", Optional.of(lossy), Optional.empty());
    ToleranceSummary summary =
        new ToleranceSummary(
            new ScenarioLoader(Protocols.installed())
                .parse("system: { protocol: raft }", "calm", List.of()),
            cell.seeds(),
            List.of(new Row(assumption, Optional.of(cell), Optional.empty())),
            /* assumptions= */ 1,
            /* interrupted= */ false,
            new TerminalStyle(false, true));

    assertThat(summary.concise("UNDECIDED").format(Verbosity.QUIET))
        .isEqualTo("UNDECIDED  raft: no answer when messages are lost (20 %)\n");
  }

  @Test
  void aFailingCampaignStillSaysWhatItNeverReached() {
    Path throwing = shell.scenario(Behaviour.THROWING);

    Answer answer =
        shell.probe("fuzz", throwing, "--seeds=2", "--no-shrink", "--no-canary", "--no-files");

    assertThat(answer.out())
        .startsWith("VIOLATION")
        .containsPattern("undecided +probe/wrote-often is required to happen");
  }

  @Test
  void scoreCountsTheBugsThatItFindsAndStillWritesMarkdown() {
    assertThat(score("--flaws=R13", "--seeds=60", out).out())
        .startsWith("PASS  raft: 1 of 1 known bug found reliably; 0 false alarms in 60 seeds\n")
        .containsPattern("default +no invariants\n +R13 +\\d+ +missed in 1 of 1\n")
        .contains("no invariants 0 of 1 bug found reliably within 60 seeds")
        .endsWith("Report: " + shell.file("out/raft.md") + "\n");
    assertThat(Shell.read(shell.file("out/raft.md"))).startsWith("# How soon");
  }

  @Test
  void scoreNamesTheBugsThatItMisses() {
    Answer answer = score("--flaws=R01", "--seeds=1");

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .startsWith("FAIL  raft: 0 of 1 ")
        .containsPattern("R01 +missed in 1 of 1");
  }

  private Answer score(String... more) {
    shell.write("library/raft/minority-partition.yaml", "system: { protocol: raft }\n");
    Stream<String> words =
        Stream.of("score", "raft", "--default-only", "--campaigns=1", "--base-seed=1");
    return shell.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }
}
