package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.FORGETTING;
import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code faultline replay}: the same run again, or where it differs. */
@Tag("system")
class ReplayCommandTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sound/seed-1",
        "sound/seed-1/scenario.yaml",
        "sound/seed-1/result.json",
        "sound/seed-1/checkpoints.txt",
        "sound/latest",
        "sound"
      })
  void aRecordedRunIsNamedByItsFolderOrAFileInIt(String name) {
    shell.probe("run", shell.scenario(SOUND));
    Answer answer = shell.probe("replay", shell.file("out").resolve(name));

    assertThat(answer.code()).isZero();
    assertThat(answer.err()).isEmpty();
    assertThat(answer.out())
        .startsWith("PASS  sound  seed 1 ")
        .containsPattern("replayed +the same run: the fingerprint is the recorded one\n");
  }

  @Test
  void aViolationReplays() {
    shell.probe("run", shell.scenario(FORGETTING));
    Answer answer = shell.probe("replay", shell.results("forgetting", 1));

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out()).contains("the same run").contains("probe/versions-grow  at ");
  }

  @Test
  void aRunThatKeptGoingKeepsGoing() {
    shell.probe("run", shell.scenario(FORGETTING), "--keep-going");

    assertThat(shell.probe("replay", shell.results("forgetting", 1)).out())
        .contains("2 s simulated")
        .contains("the same run");
  }

  @Test
  void rulesThatDrewFaultsReplayAsTheListOfWhatHappened() {
    Path scenario =
        shell.scenario(SOUND, "faults: [{ random: 5/s, for: 10ms..50ms, pause: { target: n1 } }]");
    shell.probe("run", scenario);
    Path recorded = shell.results("sound", 1).resolve("scenario.yaml");

    assertThat(Shell.read(recorded)).contains("pause: { target: n1 }").doesNotContain("random:");
    assertThat(shell.probe("replay", recorded).out()).contains("the same run");
  }

  @Test
  void anotherVersionWarnsAndGoesOn() {
    shell.probe("run", shell.scenario(SOUND));
    Answer answer =
        shell.running(new Version("9.9", "c3d4")).probe("replay", shell.results("sound", 1));

    assertThat(answer.code()).isZero();
    assertThat(answer.err())
        .isEqualTo(
            "faultline: the run was recorded with version 9.9+abc1234, but this is version 9.9+c3d4\n");
    assertThat(answer.out()).contains("the same run");
  }

  @Test
  void aChangedRunSaysBetweenWhichCheckpointsItParted() throws IOException {
    shell.probe("run", shell.scenarioOfThree(SOUND));
    Path recorded = tamper(shell.results("sound", 1));
    Answer answer = shell.probe("replay", recorded);

    assertThat(answer.code()).isEqualTo(3);
    assertThat(answer.out())
        .containsPattern("replayed +another run: the recorded fingerprint is [0-9a-f]{16}, this")
        .containsPattern("differs +after event [0-9]+ at 0\\.99[0-9] s, by event [0-9]+ at 1\\.0");
  }

  @Test
  void aChangedRunOfAnotherVersionIsNoNondeterminism() throws IOException {
    shell.probe("run", shell.scenarioOfThree(SOUND));
    Path recorded = tamper(shell.results("sound", 1));
    Answer answer = shell.running(new Version("10", "unknown")).probe("replay", recorded);

    assertThat(answer.code()).isZero();
    assertThat(answer.err())
        .isEqualTo(
            "faultline: the run was recorded with version 9.9+abc1234, but this is version 10\n");
    assertThat(answer.out()).contains("another run");
  }

  /** Makes the second of three operations begin a little later than it did. */
  private static Path tamper(Path results) throws IOException {
    Path scenario = results.resolve("scenario.yaml");
    String text = Shell.read(scenario);
    assertThat(text).contains("{ at: 1s, client: c2");
    Files.writeString(scenario, text.replace("{ at: 1s, client: c2", "{ at: 1001ms, client: c2"));
    return results;
  }

  @Test
  void aTraceNamesTheEventThatDiffers() {
    shell.probe("run", shell.scenario(FORGETTING));
    Path trace = shell.results("forgetting", 1).resolve("trace.jsonl");
    String text = Shell.read(trace);
    shell.write(
        "out/forgetting/seed-1/trace.jsonl", text.replace("{\"version\":2}", "{\"version\":7}"));
    shell.write(
        "out/forgetting/seed-1/scenario.yaml",
        Shell.read(shell.results("forgetting", 1).resolve("scenario.yaml"))
            .replaceFirst("fingerprint: \"?[0-9a-f]{16}\"?", "fingerprint: \"0000000000000001\""));
    Answer answer = shell.probe("replay", shell.results("forgetting", 1));

    assertThat(answer.code()).isEqualTo(3);
    assertThat(answer.out())
        .containsPattern("first in event [0-9]+ at 0\\.[0-9]+ s:\n")
        .containsPattern("recorded +\\{\"step\":\"fact\".*\"fact\":\\{\"version\":7\\}\\}\n")
        .containsPattern("now +\\{\"step\":\"fact\".*\"fact\":\\{\"version\":2\\}\\}\n");
  }

  @Test
  void withoutADeviationThereIsNothingToWriteAndAResultToPrint() {
    shell.probe("run", shell.scenario(SOUND));
    Path recorded = shell.results("sound", 1);

    assertThat(shell.probe("replay", recorded, "--no-files").out()).contains("the same run");
    assertThat(shell.probe("replay", recorded, "--json"))
        .satisfies(answer -> {
          assertThat(answer.code()).isZero();
          assertThat(answer.err()).isEmpty();
          assertThat(answer.out()).startsWith("{").contains("\"verdict\": \"pass\"");
        });
    assertThat(shell.probe("replay", recorded, "--out", "elsewhere"))
        .satisfies(answer -> {
          assertThat(answer.code()).isEqualTo(64);
          assertThat(answer.err()).startsWith("--out requires --set: ").hasLineCount(1);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "stops-at-violation\nnonsense\n", "goes-on\n"})
  void checkpointsOfAnotherFormAreBadInput(String text) {
    shell.probe("run", shell.scenario(SOUND));
    Path file = shell.write("out/sound/seed-1/checkpoints.txt", text);
    Answer answer = shell.probe("replay", shell.results("sound", 1));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).isEqualTo(file + " is damaged: expected a list of checkpoints\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"checkpoints.txt", "trace.jsonl"})
  void aFileThatIsNoTextIsNamed(String name) {
    shell.probe("run", shell.scenario(SOUND));
    Path file = shell.write("out/sound/seed-1/" + name, "stops-at-viol\u00E4tion\n");
    Answer answer = shell.probe("replay", shell.results("sound", 1));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo(file + " is not ASCII text, so it cannot be the file that a run wrote\n");
  }

  @Test
  void withoutCheckpointsARunStillReplays() throws IOException {
    shell.probe("run", shell.scenario(SOUND));
    Files.delete(shell.results("sound", 1).resolve("checkpoints.txt"));

    assertThat(shell.probe("replay", shell.results("sound", 1)).out()).contains("the same run");
  }

  @Test
  void aScenarioIsNoRun() {
    Path scenario = shell.scenario(SOUND);
    Answer answer = shell.probe("replay", scenario);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err())
        .isEqualTo(
            scenario
                + ": expected a recorded run, got a scenario; './faultline run "
                + scenario
                + "' runs it\n");
  }

  @Test
  void runTakesARecordedRunToo() {
    shell.probe("run", shell.scenario(SOUND));
    Answer answer = shell.probe("run", shell.results("sound", 1), "--no-files");

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).startsWith("PASS  sound  seed 1 ");
  }

  @Test
  void whatIfOfAChangedRunIsNondeterminismOnlyWithTheCurrentSemantics() throws IOException {
    shell.probe("run", shell.scenarioOfThree(SOUND));
    Path scenario = tamper(shell.results("sound", 1)).resolve("scenario.yaml");
    Answer current = whatIf("sound", "system.serviceTime=3ms");
    Files.writeString(
        scenario, Shell.read(scenario).replaceFirst("semantics: \\d+", "semantics: 7"));

    Answer older = whatIf("sound", "system.serviceTime=3ms");

    assertThat(current.code()).isEqualTo(3);
    assertThat(older.code()).as(older.err()).isZero();
    assertThat(older.err()).isEmpty();
  }

  @Test
  void whatIfShowsBothRunsAndWhereTheyPart() {
    shell.probe("run", shell.scenarioOfThree(SOUND));
    Answer answer = whatIf("sound", "system.serviceTime=3ms");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .startsWith("sound  seed 1  system.serviceTime=3ms\n")
        .containsPattern("recorded +modified +difference\n")
        .containsPattern("latency p50 +2 ms +5 ms +\\+3 ms\n")
        .containsPattern("available +100 % +100 % +the same\n")
        .containsPattern("fingerprint +different, as expected: [0-9a-f]{16} instead of ")
        .containsPattern("first differs +in event [0-9]+ at 0\\.01[0-9] s\n")
        .contains(" --set system.serviceTime=3ms --classpath ");
    Path results = shell.file("out/sound/what-if-seed-1");
    assertThat(results.resolve("comparison.svg"))
        .content()
        .contains("recorded (pass", "modified (pass")
        .doesNotContain("as it w");
    assertThat(shell.probe("replay", results.resolve("2-as-it-would-have-been")).out())
        .contains("the same run");
  }

  @Test
  void whatIfKeepsTheRecordedOperationsAndChance() {
    shell.probe("run", shell.scenario(SOUND));
    whatIf("sound", "system.serviceTime=3ms");

    Path results = shell.file("out/sound/what-if-seed-1");
    assertThat(operations(results.resolve("2-as-it-would-have-been/scenario.yaml")))
        .isEqualTo(operations(results.resolve("1-as-it-was/scenario.yaml")))
        .hasSizeGreaterThan(50);
  }

  private static List<String> operations(Path scenario) {
    return Shell.read(scenario).lines().filter(line -> line.contains("client: c")).toList();
  }

  @Test
  void whatIfAnswersWithTheEndOfTheDeviation() {
    shell.probe("run", shell.scenario(FORGETTING));
    Answer mended = whatIf("forgetting", "system.config.behaviour=sound");

    assertThat(mended.code()).isZero();
    assertThat(mended.out())
        .contains("recorded  VIOLATION: probe/versions-grow\n")
        .contains("modified  PASS\n");

    shell.probe("run", shell.scenario(SOUND));
    assertThat(whatIf("sound", "system.config.behaviour=forgetting").code()).isEqualTo(1);
  }

  @Test
  void aDeviationThatNeverEndsIsFoundOut() {
    shell.probe("run", shell.scenario(SOUND));
    Answer answer =
        shell.probe(
            "replay",
            shell.results("sound", 1),
            "--set",
            "system.config.behaviour=looping",
            "--hang-after",
            "100ms");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.err()).contains("never returned").contains("--hang-after");
  }

  @Test
  void whatChangesNothingSaysSo() {
    shell.probe("run", shell.scenario(SOUND));
    Answer answer = whatIf("sound", "bounds.events=1000000");

    assertThat(answer.out())
        .containsPattern("fingerprint +the same, [0-9a-f]{16}: the change has no effect\n")
        .doesNotContain("first differs");
    assertThat(whatIf("sound", "seed=1").err())
        .isEqualTo("--set seed=1: the recorded run already has this value\n");
  }

  /** With seven servers, another one wins the election after the first fault. */
  @ParameterizedTest
  @ValueSource(strings = {"crash: { target: leader }", "partition: { isolate: leader }"})
  void aWhatIfWarnsIfAFaultHitsAnotherRole(String effect) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("failover.yaml"),
            """
            seed: 2
            duration: 14s
            system: { protocol: raft, nodes: 3, config: { heartbeat: 100ms, electionTimeout: 1s..2s } }
            workload: { service: kv, clients: 2, rate: 5/s }
            faults: [{ at: 4s, for: 3s, crash: { target: leader } }, { at: 12s, for: 1s, %s }]
            """
                .formatted(effect));
    shell.run("run", scenario.toString(), "--out", folder.toString());
    String run = folder.resolve("failover/seed-2").toString();

    Answer larger = shell.run("replay", run, "--set", "system.nodes=7", "--no-files");
    Answer sameLeaders = shell.run("replay", run, "--set", "workload.timeout=9s", "--no-files");

    assertThat(larger.out()).contains("faults/other-leader", "began at 12 s");
    assertThat(sameLeaders.out()).contains("modified").doesNotContain("faults/other-leader");
    assertThat(shell.run("compare", run, "--with", "system.nodes=7", "--no-files").out())
        .contains("faults/other-leader", "began at 12 s");
    assertThat(
            shell
                .run("compare", scenario.toString(), "--with", "system.nodes=7", "--no-files")
                .out())
        .contains("nodes=7")
        .doesNotContain("faults/other-leader");
  }

  @Test
  void aVariantWithoutALeaderHasNoOtherLeader() throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("commit.yaml"),
            """
            duration: 3s
            system: { protocol: two-phase-commit, nodes: 3 }
            workload: { rate: 5/s }
            faults: [{ at: 1s, for: 1s, crash: { target: leader } }]
            """);
    shell.run("run", scenario.toString(), "--out", folder.toString());
    String run = folder.resolve("commit/seed-1").toString();

    Answer answer =
        shell.run("compare", run, "--with", "system.protocol=three-phase-commit", "--no-files");

    assertThat(answer.out())
        .contains("protocol=three-phase-commit")
        .doesNotContain("faults/other-leader");
  }

  /** With failback n1 leads at the second fault, and without it n3. */
  @ParameterizedTest
  @CsvSource({
    "'crash: { target: [n1, n2, n3] }', false",
    "'partition: { links: [[n1, n2], [n2, n3]] }', false",
    "'partition: { links: [[n1, n2], [n1, n3]] }', true"
  })
  void aFaultOnBothLeadersWarnsOnlyIfItTreatsThemDifferently(String effect, boolean warns)
      throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("failback.yaml"),
            """
            seed: 1
            duration: 9s
            system: { protocol: primary-backup, nodes: 3 }
            workload: { service: kv, clients: 2, rate: 5/s }
            faults: [{ at: 1s, for: 2s, crash: { target: n1 } }, { at: 8s, for: 500ms, %s }]
            """
                .formatted(effect));
    shell.run("run", scenario.toString(), "--out", folder.toString());
    String run = folder.resolve("failback/seed-1").toString();

    Answer successorStays =
        shell.run("replay", run, "--set", "system.config.failback.enabled=false", "--no-files");

    assertThat(successorStays.out()).as(successorStays.err()).contains("modified");
    assertThat(successorStays.out().contains("faults/other-leader"))
        .as(successorStays.out())
        .isEqualTo(warns);
  }

  @Test
  void whatIfAsJson() {
    shell.probe("run", shell.scenarioOfThree(SOUND));
    Answer answer =
        shell.probe(
            "replay",
            shell.results("sound", 1),
            "--set",
            "system.serviceTime=3ms",
            "--json",
            "--no-files");

    assertThat(answer.out())
        .containsSubsequence("\"as it was\"", "\"as it would have been\"", "\"firstDifference\"");
  }

  private Answer whatIf(String name, String setting) {
    return shell.probe(
        "replay", shell.results(name, 1), "--set", setting, "--out", shell.file("out").toString());
  }
}
