package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ScoreCommandTest {
  @TempDir private Path folder;

  private Shell shell;

  @BeforeEach
  void start() {
    shell = Shell.in(folder);
    shell.write("library/raft/minority-partition.yaml", "system: { protocol: raft }\n");
  }

  private Answer small(String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "score",
                "raft",
                "--flaws",
                "R13",
                "--campaigns",
                "2",
                "--seeds",
                "60",
                "--clean-seeds",
                "3",
                "--no-shrink",
                "--strategies",
                "random,coverage",
                "--base-seed",
                "1"));
    words.addAll(List.of(more));
    return shell.run(words.toArray(String[]::new));
  }

  @Test
  void seedsWithoutInvariantsAreAtMostAllSeeds() {
    for (String seeds : List.of("-1", "61")) {
      Answer answer = small("--history-seeds=" + seeds);

      assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
      assertThat(answer.err()).contains("--history-seeds must be at", "got " + seeds);
    }
  }

  @Tag("system")
  @Test
  @DisplayName("known bugs are found, the correct protocol is not blamed, and both are written")
  void writes() {
    Path out = folder.resolve("score");
    Answer answer = small("--out", out.toString());
    assertThat(answer.err()).isEmpty();
    assertThat(answer.code()).isEqualTo(ExitCode.AS_EXPECTED);
    assertThat(answer.out())
        .isEqualTo(Shell.read(out.resolve("raft.md")))
        .contains("raft/match-grows 2×")
        .contains("./faultline score raft --flaws R13 --campaigns 2")
        .contains("| random | freely | 3 | 0 |")
        .contains("./faultline fuzz raft/minority-partition --set system.flaw=R13")
        .contains("The correct protocol: 120 seeds, 0 false alarms");
    JsonNode json = JsonMapper.shared().readTree(Shell.read(out.resolve("raft.json")));
    assertThat(json.get("flaws")).hasSize(2);
    assertThat(json.get("flaws").get(0).get("hunts")).hasSize(2);
    assertThat(json.at("/defaultCampaign/found").asInt()).isEqualTo(1);
    assertThat(json.at("/defaultCampaign/flaws/0/hunts")).hasSize(2);
    // Clients cannot see R13.
    assertThat(json.at("/defaultCampaign/byHistory").toString())
        .isEqualTo("{\"seedsPerCampaign\":60,\"found\":0,\"foundAtLeastOnce\":0}");
    assertThat(json.get("correct").get(1).get("strategy").asString()).isEqualTo("coverage");
  }

  @Tag("nightly")
  @Test
  @DisplayName("but for times, the number of jobs makes no difference")
  void jobs() {
    assertThat(timeless(small("--json", "--jobs", "1").out()))
        .isEqualTo(timeless(small("--json", "--jobs", "3").out()));
  }

  private static List<String> timeless(String json) {
    return json.lines()
        .filter(line -> !line.contains("wallMillis") && !line.contains("\"command\""))
        .filter(line -> !line.contains("puSeconds"))
        .toList();
  }

  @Tag("system")
  @Test
  @DisplayName("the default campaign can be had alone")
  void defaultOnly() {
    Answer answer =
        shell.run(
            "score",
            "raft",
            "--default-only",
            "--flaws",
            "R13",
            "--campaigns",
            "1",
            "--seeds",
            "10");
    assertThat(answer.code()).isEqualTo(ExitCode.AS_EXPECTED);
    assertThat(answer.out())
        .contains("**1 of 1 flaws are found in each of 1 campaigns within 10 seeds")
        .containsPattern(
            "Half of the flaws are found within \\d+\\.\\d{3} s of one thread's CPU time")
        .doesNotContain("within 0.000 s")
        .doesNotContain("Under special conditions", "false alarms |");
  }

  @Test
  @DisplayName("whoever interrupts sees what was done by then; files stay as they were")
  void interrupted() {
    Path table = shell.write("score/raft.md", "of yesterday");
    shell = shell.with(new Impatience(0));

    Answer answer = small("--out", table.getParent().toString());

    assertThat(answer.code()).isEqualTo(ExitCode.UNDECIDED);
    assertThat(answer.err())
        .startsWith("faultline: interrupted: the score covers only the completed work; ")
        .endsWith("/score is unchanged\n");
    assertThat(answer.out()).contains("The correct protocol: 0 seeds");
    assertThat(table).hasContent("of yesterday");
  }

  @Test
  @DisplayName("a bug that is missed makes the score wanting")
  void wanting() {
    Answer answer =
        shell.run(
            "score",
            "raft",
            "--flaws",
            "R04",
            "--campaigns",
            "1",
            "--seeds",
            "1",
            "--clean-seeds",
            "0",
            "--strategies",
            "random",
            "--base-seed",
            "1");
    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out()).contains("| R04 | > 1 |");
  }

  @Test
  @DisplayName("bad input gets one line")
  void badInput() {
    assertThat(shell.run("score", "raft", "--flaws", "R99"))
        .satisfies(answer -> {
          assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
          assertThat(answer.err()).startsWith("--flaws: raft has no flaw 'R99'; it has R01, R02");
        });
    assertThat(shell.run("score", "paxxos").err()).contains("there is no protocol 'paxxos'");
    assertThat(shell.run("score", "--jobs", "0").err())
        .contains("--jobs must be at least 1, got 0");
    assertThat(shell.run("score", "--strategies", "best").err())
        .contains("expected one of [RANDOM, PCT, COVERAGE]");
  }
}
