package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How the commands that simulate show the findings of a history checker. */
class RunFindingsTest {
  private static final String WRITE_SKEW = "../library/two-phase-commit/write-skew.yaml";
  private static final String EDGE = "T2 precedes T1, because";

  @TempDir private Path folder;

  @Test
  void aRunItsFilesAndItsReplayShowTheCycle() {
    Shell shell = Shell.in(folder);
    Path results = shell.results("two-phase-commit-write-skew", 1);

    assertThat(shell.run("run", WRITE_SKEW, "--out=" + shell.file("out")).out()).contains(EDGE);

    assertThat(Shell.read(results.resolve("report.html"))).contains(EDGE);
    JsonNode report =
        new JsonMapper().readTree(results.resolve("result.json")).at("/violations/0/report");
    assertThat(report.findValuesAsString("relation")).containsExactly("rw", "rw");
    assertThat(report.findValuesAsString("client")).containsExactlyInAnyOrder("c1", "c2");
    assertThat(shell.run("replay", results.toString()).out()).contains(EDGE);
  }

  @Test
  void theSummaryAndThePageShowStaleness() {
    Shell shell = Shell.in(folder);
    String scenario = "../library/primary-backup/read-your-writes.yaml";

    assertThat(shell.run("run", scenario, "--out=" + shell.file("out")).out())
        .contains("1 of 1 read stale, by p50 1.95 s");
    assertThat(
            Shell.read(shell.results("primary-backup-read-your-writes", 1).resolve("report.html")))
        .containsPattern("\"Stale reads\",\"items\":\\[\"1 of 1[^]]*1\\.95 s");
  }

  @Test
  void theExplanationLabelsOperationsAndStatesTheModelsOwnPromise() {
    assertThat(Shell.in(folder).run("explain", WRITE_SKEW).out())
        .contains("(T1)", "(T2)", "serializable promises", EDGE)
        .doesNotContain("one copy");
  }
}
