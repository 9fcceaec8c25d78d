package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class ToleratesCommandTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private Answer tolerates(String... arguments) {
    List<String> words = new ArrayList<>(List.of("tolerates"));
    words.addAll(Arrays.asList(arguments));
    words.addAll(List.of("--classpath", shell.file("classpath").toString()));
    words.addAll(List.of("--out", shell.file("out").toString()));
    return shell.run(words.toArray(String[]::new));
  }

  @Test
  void aSettingThatIsIgnoredGetsAWarning() {
    String command = "kafka --nodes 3 --seeds 1 --no-files --set bounds.events=100";

    assertThat(tolerates(command.split(" ")).err()).isEmpty();
    assertThat(tolerates((command + " --set network.tcp=false").split(" ")).err())
        .contains("warning: network.tcp", "[input/ignored]");
  }

  @Test
  void anErrorIsOnTheFirstLine() {
    String command =
        "kafka --nodes 3 --seeds 1 --no-files --set duration=3s --set network.tcp=false --set diagnostics.error=[input]";

    Answer answer = tolerates(command.split(" "));

    assertThat(answer.code()).isOne();
    assertThat(answer.out()).startsWith("AS DECLARED, but with errors");
  }

  @Test
  void raftBearsWhatItDeclaresAndNoMore() {
    Answer answer =
        tolerates(
            "raft", "--nodes", "3", "--seeds", "1", "--set", "duration=5s", "--shrink-runs", "1");

    assertThat(answer.code()).as(answer.out()).isZero();
    assertThat(answer.out())
        .startsWith("AS DECLARED  raft  3 servers in ")
        .contains("s · 1 seed of 5 s for each condition\n")
        .containsPattern("servers crash for good +1 of 3 +yes +[0-9]+ % +2 of 3 +yes +NO, ")
        .containsPattern("messages arrive twice +30 % +yes +100 % +no bound +- +-\n");
    Path file = shell.file("out/tolerates-raft/servers-crash-for-good-beyond-2-of-3.yaml");
    assertThat(answer.out()).contains("    ./faultline run " + file);
    assertThat(file).content().contains("crash: { target: { random: 2 } }");
    assertThat(shell.run("run", file.toString(), "--no-files").out())
        .startsWith("VIOLATION, as expected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos", "paxos", "consensus"})
  @DisplayName("no protocol goes on when a majority has stopped")
  void tooManyStopped(String protocol) {
    Answer answer = tolerates(protocol, "--nodes", "3", "--seeds", "1", "--no-files");

    assertThat(answer.out())
        .containsPattern("servers crash for good +1 of 3 +yes +[0-9]+ % +2 of 3 +yes +NO, ")
        .containsPattern("servers freeze +1 of 3 +yes +[0-9]+ % +2 of 3 +yes +NO, ")
        .containsPattern("servers are cut off +1 of 3 +yes +[0-9]+ % +2 of 3 +yes +NO, ");
  }

  @Test
  @DisplayName("what was not found out is not as declared")
  void undecided() {
    Answer answer =
        tolerates(
            "probe", "--nodes", "1", "--seeds", "1", "--no-files", "--set", "bounds.events=100");

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out())
        .startsWith("UNDECIDED  probe  1 server in ")
        .containsPattern("messages arrive twice +30 % +\\? 1/1 ");
  }

  @Test
  void whoeverInterruptsSeesWhatWasTried() {
    shell = shell.with(new Impatience(0));
    Answer answer = tolerates("probe", "--nodes", "1", "--seeds", "1");

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out())
        .startsWith("UNDECIDED  probe  1 server in ")
        .containsPattern("\n  interrupted: 0 of [0-9]+ assumptions were tried\n");
  }

  @Test
  void withoutFilesNothingIsWritten() {
    Answer answer = tolerates("probe", "--nodes", "1", "--seeds", "1", "--no-files");

    assertThat(answer.out()).contains("\n  clocks are wrong ").doesNotContain("faultline r");
    assertThat(shell.file("out")).doesNotExist();
    assertThat(answer.out().lines()).allMatch(line -> line.length() <= 100);
  }

  @Test
  void whatBreaksInsideTheBudgetIsAFailureWithAMinimalScenario() {
    Answer answer =
        tolerates(
            "probe",
            "--nodes",
            "1",
            "--seeds",
            "1",
            "--set",
            "system.config.behaviour=forgetting",
            "--set",
            "duration=3s",
            "--shrink-runs",
            "20");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out())
        .startsWith("BROKEN INSIDE ITS BUDGET  probe  1 server in ")
        .containsPattern("messages arrive twice +30 % +NO 1/1 ")
        .containsPattern("servers crash for good +nothing +- +- +1 of 1 +NO 1/1 ");
    Path file = shell.file("out/tolerates-probe/messages-arrive-twice-inside-30.yaml");
    assertThat(answer.out()).contains("./faultline replay " + file);
    assertThat(shell.probe("replay", file).out()).contains("versions-grow is broken, as it was");
  }

  @Test
  void aProtocolThatIsNotThereIsOneLine() {
    Answer answer = tolerates("rafd");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err())
        .startsWith("there is no protocol 'rafd' on the class path")
        .hasLineCount(1);
  }

  @Test
  void aNumberOutOfRangeIsOneLine() {
    Answer answer = tolerates("raft", "--nodes", "0");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .startsWith("faultline: --nodes: expected a number from 1 to 99, got 0 ('./faultline tol");
  }
}
