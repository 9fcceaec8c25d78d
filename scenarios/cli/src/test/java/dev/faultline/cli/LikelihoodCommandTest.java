package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.REMEMBERING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code likelihood}, and its part in {@code fuzz}. */
@Tag("system")
class LikelihoodCommandTest extends Fuzzing {
  private static final String LATE_SYNC = "../library/raft/flaw-r40-late-sync.yaml";

  @Test
  void itPrintsTheJumpsAndWritesThePageAndAPassingScenario() {
    Answer answer = shell.run("likelihood", LATE_SYNC, "--out", shell.file("out").toString());
    Path files = shell.file("out/raft-flaw-r40-late-sync/likelihood-seed-41");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern(
            "\\d+ % \\(\\d+–\\d+\\) → 100 % \\(\\d+–100\\) +at 2.708 s, event 308: crash n3")
        .contains("decides which unsynced writes survive", "7 listed faults")
        .contains("./faultline run " + files.resolve("passing.yaml"));
    assertThat(Shell.read(files.resolve("report.html")))
        .contains("\"likelihood\":{\"measure\":", "\"text\":\"crash n3\"");
    assertThat(shell.run("run", files.resolve("passing.yaml").toString(), "--no-files").out())
        .startsWith("PASS");
  }

  @Test
  void thePassingRunOfAMissedGatePassesWithItsRecordedOperations() {
    Path scenario =
        shell.write(
            "lost.yaml",
            """
            duration: 6s
            system: { protocol: raft }
            workload: { clients: 2, rate: 20/s, timeout: 300ms }
            faults: [{ at: 1s, for: 2s, crash: { target: [n1, n2] } }]
            checks: [{ availability: { atLeast: 95% } }]
            """);
    String out = "--out=" + shell.file("out");
    shell.run("run", scenario.toString(), out);
    shell.run(
        "likelihood", shell.file("out/lost/seed-1/scenario.yaml").toString(), out, "--runs=200");
    Path passing = shell.file("out/lost/likelihood-seed-1/passing.yaml");

    assertThat(shell.run("run", passing.toString(), "--no-files").out()).startsWith("PASS");
  }

  @Test
  void jsonHasTheCurveAndTheHorizonTakesEffect() {
    JsonNode json =
        JsonMapper.shared()
            .readTree(
                shell
                    .run(
                        "likelihood",
                        LATE_SYNC,
                        "--json",
                        "--no-files",
                        "--runs",
                        "200",
                        "--horizon",
                        "3.95s")
                    .out());

    assertThat(json.propertyNames())
        .containsExactly(
            "scenario",
            "seed",
            "version",
            "check",
            "horizonMillis",
            "fixed",
            "runs",
            "complete",
            "curve",
            "jumps",
            "passing");
    assertThat(json.at("/horizonMillis").asInt()).isEqualTo(3_950);
    assertThat(json.at("/complete").asBoolean()).isFalse();
    assertThat(json.at("/curve/0/forks").asInt()).isEqualTo(15);
    assertThat(json.at("/passing/onlyFailing/0/text").asString()).startsWith("partition");
    assertThat(json.at("/passing/file").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "--runs, 10, expected at least 200",
    "--jobs, 0, expected at least 1",
    "--horizon, 1s, must not be before the violation at 3.924 s"
  })
  void aBadOptionGetsOneLine(String option, String value, String message) {
    Answer answer = shell.run("likelihood", LATE_SYNC, "--no-files", option, value);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains(option + ": " + message).hasLineCount(1);
  }

  @Test
  void aPassingScenarioHasNothingToAnalyse() {
    assertThat(shell.probe("likelihood", shell.scenario(SOUND), "--no-files").code()).isEqualTo(4);
  }

  @Test
  void aForkThatDiffersBeforeItsEventIsReportedAsNondeterminism() {
    // The gate fails in this run and in about half of its forks, so later events are forked too.
    Path scenario =
        shell.scenario(
            REMEMBERING,
            "network: { latency: 1ms..9ms }",
            "checks: [{ latency: { p50: \"< 10ms\" } }]");
    Answer answer = shell.probe("likelihood", scenario, "--no-files");
    for (int seed = 2; answer.code() == 4 && seed < 30; seed++) {
      answer = shell.probe("likelihood", scenario, "--no-files", "--seed", "" + seed);
    }

    assertThat(answer.code()).isEqualTo(3);
    assertThat(answer.err()).contains("ran differently by event");
  }

  @Test
  void aCampaignAnalysesItsFailuresAndKeepsTheirRules() {
    Path scenario = shell.scenario(FORGETTING, CALM);
    fuzz(scenario, "--seeds", "5");
    Path group = only("forgetting", "probe-versions-grow-");

    assertThat(Shell.read(group.resolveSibling("report.html")))
        .contains("\"likelihood\":{", "only with these faults and operations")
        .contains("./faultline likelihood " + group, " --runs 1800");
    assertThat(shell.probe("likelihood", group, "--no-files", "--runs", "200").out())
        .contains(group.resolve("generated.yaml").toString())
        .doesNotContain("listed operation");

    fuzz(scenario, "--seeds", "5", "--no-likelihood");
    assertThat(Shell.read(group.resolveSibling("report.html"))).doesNotContain("\"likelihood\":{");
  }

  @Test
  void aShrunkFailureWithoutAJumpIsFollowedByTheCurveOfTheRunAsFound() {
    // The first seed runs as written. Its fifth write, which fails, comes at a random time.
    Path scenario =
        shell.write(
            "slow.yaml",
            """
            name: slow
            duration: 60s
            system: { protocol: probe, nodes: 1, config: { behaviour: forgetting } }
            workload: { service: register, clients: 1, rate: 1/s, mix: { write: 50%, read: 50% } }
            """);
    fuzz(scenario, "--seeds", "1");
    Path group = only("slow", "probe-versions-grow-");
    String label = group.getFileName() + ", as found";

    assertThat(Shell.read(group.resolveSibling("report.html")))
        .contains("select the run “" + label, "\"label\":\"" + label, "No jump: all 30 forks")
        .contains("run " + group.resolve("generated.yaml"));
  }

  @Test
  void aCampaignWritesThePassingRunWithinTheStatedBudget() {
    Path scenario =
        shell.write(
            "vote.yaml",
            """
            name: vote
            duration: 10s
            system: { protocol: raft, nodes: 3, flaw: R35 }
            workload: { service: kv, clients: 2, rate: 10/s }
            """);
    fuzz(
        scenario, "--seeds", "500", "--stop-after", "1", "--no-shrink", "--likelihood-runs", "200");
    Path passing = only("vote", "raft-").resolve("passing.yaml");

    assertThat(shell.run("run", passing.toString(), "--no-files").code()).isZero();
  }
}
