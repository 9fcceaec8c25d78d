package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.WrittenPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The page of a command with many runs says what its terminal output says. */
@Tag("system")
class OverviewPageTest {
  private static final String COMMIT =
      """
      duration: 2s
      system: { protocol: two-phase-commit, nodes: 3 }
      workload: { clients: 2, rate: 20/s }
      operations: [{ at: 500ms, client: c1, update: { write: [k1, k2], value: v } }]
      faults: [{ on: { fact: VotedYes, nth: 1 }, for: 1s, crash: { target: n1 } }]
      checks: [two-phase-commit]
      fuzz: { duration: 1s }
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
    shell.write("library/commit.yaml", COMMIT);
  }

  private Answer run(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.add("--out=" + shell.file("out"));
    return shell.run(words.toArray(String[]::new));
  }

  private static JsonNode overview(Answer answer) throws IOException {
    Path page = Path.of(answer.out().replaceAll("(?s).*\\nReport: +(\\S+).*", "$1"));
    return WrittenPage.read(page).data().get("overview");
  }

  private static List<String> cells(JsonNode row) {
    return row.get("cells").valueStream().map(JsonNode::asString).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare commit --with system.protocol=three-phase-commit",
        "sweep commit --vary network.latency=1ms,9ms --seeds=1",
        "fuzz commit --seeds=3 --jobs=1"
      })
  void itOpensWithTheTerminalsConclusion(String command) throws IOException {
    Answer answer = run(command);
    JsonNode overview = overview(answer);

    assertThat(overview.get("conclusion").asString()).isNotBlank();
    assertThat(answer.out().replaceAll("\\s+", " "))
        .startsWith(
            overview.get("verdict").asString() + " " + overview.get("conclusion").asString());
  }

  @Test
  void aComparisonHasTheTerminalsFiguresAndEachRowLeadsToItsOwnRun() throws IOException {
    Answer answer = run("compare commit --with system.protocol=three-phase-commit");
    JsonNode overview = overview(answer);

    assertThat(overview.at("/tables/0/rows"))
        .hasSize(2)
        .allSatisfy(row -> assertThat(row.get("run").asString()).isEqualTo(cells(row).getFirst()));
    assertThat(overview.at("/tables/0/rows/0/command").asString())
        .contains("replay")
        .doesNotContain("three-phase");
    assertThat(overview.at("/tables/0/rows/1/command").asString())
        .contains("replay", "three-phase");
    assertThat(overview.at("/tables/1/rows"))
        .extracting(row -> String.join(" ", cells(row)))
        .anySatisfy(row -> assertThat(answer.out().replaceAll(" +", " ")).contains(row));
  }

  @Test
  void aWhatIfReplayHasTheTerminalsDifferences() throws IOException {
    run("run commit");
    Answer answer = run("replay " + shell.file("out/commit/seed-1") + " --set faults=[]");
    JsonNode table = overview(answer).at("/tables/0");

    assertThat(table.get("headings").toString()).contains("recorded", "modified", "difference");
    assertThat(table.get("rows"))
        .extracting(row -> String.join(" ", cells(row)).strip())
        .anyMatch(row -> row.matches("available 0 % 100 % \\+100.00 points"))
        .allSatisfy(row -> assertThat(answer.out().replaceAll(" +", " ")).contains(row));
  }

  @Test
  void eachPointOfASweepHasTheCommandOfItsOwnRun() throws IOException {
    JsonNode overview = overview(run("sweep commit --vary network.latency=1ms,9ms --seeds=1"));

    assertThat(overview.at("/tables/0/rows"))
        .hasSize(2)
        .allSatisfy(row ->
            assertThat(row.get("command").asString())
                .contains("network.latency=" + cells(row).getFirst()));
  }

  @Test
  void theCommandOfAPointWithMixedVerdictsRunsASeedThatFails() throws IOException {
    shell.write(
        "library/busy.yaml",
        """
        duration: 1s
        system: { protocol: two-phase-commit, nodes: 3 }
        workload: { clients: 2, rate: 20/s }
        checks: [{ outcomes: { succeeded: '>= 18' } }]
        """);

    Answer answer = run("sweep busy --vary network.latency=1ms --seeds=6");

    assertThat(answer.out()).contains("1 of 6 runs failed");
    String failing = answer.out().replaceAll("(?s).*\\nReproduce:.*?(--seed \\d+ ).*", "$1");
    assertThat(overview(answer).at("/tables/0/rows/0/command").asString()).contains(failing);
  }

  @Test
  void aCampaignsFailureHasTheCountAndTheFirstOfItsSeeds() throws IOException {
    Answer answer =
        run(
            "fuzz commit --set=system.flaw=T02 --seeds=5..7 --jobs=1"
                + " --no-shrink --no-likelihood --no-canary");

    assertThat(answer.out()).contains("3 of 3 seeds failed; this failure first at seed 5");
    assertThat(cells(overview(answer).at("/tables/0/rows/0")))
        .endsWith("two-phase-commit/recorded-first", "3", "5");
  }
}
