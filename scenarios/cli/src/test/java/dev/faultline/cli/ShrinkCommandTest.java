package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class ShrinkCommandTest {
  private static final Path MATCH_SET_BACK =
      Path.of("../library/raft/flaw-r13-match-set-back.yaml").toAbsolutePath();

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private Answer shrink(Path failure, String... more) {
    String[] arguments = new String[more.length + 2];
    arguments[0] = "shrink";
    arguments[1] = failure.toString();
    System.arraycopy(more, 0, arguments, 2, more.length);
    return shell.run(arguments);
  }

  @Test
  void writesTheMinimalScenarioAndTellsHowSmallItIs() {
    Path file = folder.resolve("new/minimal.yaml");
    Answer answer = shrink(MATCH_SET_BACK, "--out", file.toString());

    assertThat(answer.code()).isZero();
    assertThat(answer.err()).isEmpty();
    assertThat(answer.out())
        .startsWith("raft/match-grows\n  in term 1, leader n")
        .containsPattern("before +1 fault · 24 operations · 3 servers · fails at 0.249 s")
        .containsPattern("after +0 faults · 2 operations · 2 servers · fails at 0\\.[0-9]+ s")
        .containsPattern("steps +(1[0-9]|2[0-2]) are required")
        .contains("./faultline replay " + file)
        .doesNotContain("cut short");
    assertThat(Shell.read(file))
        .startsWith("# raft/match-grows is broken: in term 1, leader n")
        .contains("# Run it: ./faultline replay " + file)
        .contains("\nname: raft-flaw-r13-match-set-back-minimal\n")
        .contains("\nfound:\n  check: raft/match-grows\n")
        .contains("This file's run can differ")
        .containsPattern(
            "# What has to happen, in (1[0-9]|2[0-2]) steps; all other messages can be lost:\n");
  }

  /** Runs a scenario that misses its gate, and returns the folder of the run. */
  private Path missedGate() throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("failover.yaml"),
            """
            seed: 5
            duration: 8s
            system: { protocol: raft, nodes: 3, config: { electionTimeout: 500ms..1s } }
            workload: { service: kv, clients: 4, rate: 50/s, timeout: 3s }
            faults: [{ at: 3s, for: 3s, partition: { oneWay: { from: leader, to: servers } } }]
            checks: [{ timeToRecover: '< 400ms' }]
            """);
    assertThat(shell.run("run", scenario.toString(), "--out", folder.toString()).code()).isOne();
    return folder.resolve("failover/seed-5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "elsewhere"})
  void theFolderOfAMissedGateShrinksWithTheRolesOfItsFaults(String outOfRerun) throws IOException {
    Path out = folder.resolve(outOfRerun);
    assertThat(shell.run("run", missedGate().toString(), "--out", out.toString()).code()).isOne();
    Path run = out.resolve("failover/seed-5");

    Answer answer = shrink(run);

    assertThat(answer.err()).isEmpty();
    assertThat(answer.out()).contains("only faults can be removed");
    assertThat(run.resolve("minimal.yaml"))
        .content()
        .contains("from: leader")
        .doesNotContain("operations:");
  }

  @Test
  void theStatedScenarioSurvivesARunOfACopyOfItsRecording() throws IOException {
    Path run = missedGate();
    Path copy = Files.copy(run.resolve("scenario.yaml"), folder.resolve("copy.yaml"));

    assertThat(shell.run("run", copy.toString(), "--out", folder.toString()).code()).isOne();

    assertThat(run.resolve("generated.yaml")).content().contains("from: leader");
  }

  @Test
  void anEditOfTheStatedScenarioSurvivesLaterRuns() throws IOException {
    Path run = missedGate();
    Path stated = run.resolve("generated.yaml");
    Files.writeString(stated, Shell.read(stated) + "# edited\n");

    shell.run("run", run.toString(), "--out", folder.toString());
    missedGate();

    assertThat(run.resolve("generated.kept.yaml")).content().contains("# edited");
  }

  @Test
  void aRecordingWithoutItsScenarioShrinksWithAWarning() throws IOException {
    Path run = missedGate();
    Path other = run.resolve("generated.yaml");
    Files.writeString(other, Shell.read(other).replace("seed: 5", "seed: 6"));

    Answer answer = shrink(run);

    assertThat(answer.code()).isZero();
    assertThat(answer.err()).contains("may pass without a fix");
    assertThat(run.resolve("minimal.yaml"))
        .content()
        .contains("seed: 5", "the faults name nodes")
        .doesNotContain("from: leader");
  }

  /** The load is too heavy to list, and one run is too few to change anything. */
  @Test
  void aRecordingThatContinuedAfterItsViolationGetsANewFingerprint() {
    Path source =
        shell.write(
            "stop.yaml",
            """
            duration: 1s
            system: { protocol: balancer, nodes: { servers: 4, balancers: 1 }, config: { workers: 2 }, flaw: B08 }
            workload: { clients: 4, rate: 150/s, open: unlimited, work: 40ms }
            faults: [{ at: 800ms, kill: { target: s3 } }]
            checks: [balancer]
            """);
    shell.run("run", source.toString(), "--keep-going", "--out", folder.toString());
    Path file = folder.resolve("minimal.yaml");

    Answer answer =
        shrink(folder.resolve("stop/seed-1/scenario.yaml"), "--shrink-runs=1", "--out=" + file);

    assertThat(answer.code()).as(answer.err()).isZero();
    assertThat(Shell.read(file)).contains("\nrecorded: ");
    assertThat(shell.run("replay", file.toString()).out()).contains("is broken, as it was found");
  }

  @Test
  void theFileCanBeRunAndReplayed() {
    Path file = folder.resolve("minimal.yaml");
    shrink(MATCH_SET_BACK, "--out", file.toString(), "--shrink-runs", "400");

    Answer replay = shell.run("replay", file.toString());
    assertThat(replay.code()).isEqualTo(1);
    assertThat(replay.out()).contains("raft/match-grows is broken, as it was found");
    assertThat(shell.run("run", file.toString(), "--no-files").code()).isEqualTo(1);

    Answer mended = shell.run("run", file.toString(), "--no-files", "--set", "system.flaw=null");
    assertThat(mended.code()).isZero();
    assertThat(mended.out()).startsWith("PASS");
  }

  @Test
  void aScenarioThatHasStoppedTestingNamesTheCommandThatShrinksAgain() {
    Path file = folder.resolve("minimal.yaml");
    shrink(MATCH_SET_BACK, "--out", file.toString(), "--shrink-runs", "400");

    Answer lost =
        shell.run(
            "run",
            file.toString(),
            "--no-files",
            "--set",
            "system.flaw=null",
            "--set",
            "found.witness[0]=n1 became leader of term 77");
    assertThat(lost.code()).isEqualTo(2);
    assertThat(lost.out().replaceAll("\\s+", " "))
        .startsWith("UNDECIDED")
        .contains("does not reach \"n1 became leader of term 77\"")
        .contains("shrink again ./faultline shrink " + file);
  }

  @Test
  void aCutShortResultSaysSo() {
    Path file = folder.resolve("minimal.yaml");
    Answer answer = shrink(MATCH_SET_BACK, "--out", file.toString(), "--shrink-runs", "5");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .contains("run limit reached; raise it with --shrink-runs")
        .contains("shrink more   ./faultline shrink " + file);
    assertThat(Shell.read(file))
        .doesNotContain("Nothing simpler")
        .contains("the search was cut short");
  }

  @Test
  void whoeverInterruptsGetsWhatThereIsAndTheCommandThatGoesOn() {
    Path file = folder.resolve("minimal.yaml");
    shell = shell.with(new Impatience(60));
    Answer answer = shrink(MATCH_SET_BACK, "--out", file.toString());

    assertThat(answer.code()).isEqualTo(2);
    assertThat(answer.out())
        .contains("cut short     interrupted\n")
        .contains("shrink more   ./faultline shrink " + file);
    assertThat(Shell.read(file)).contains("# Shrink further: ./faultline shrink " + file);
    assertThat(shell.run("replay", file.toString()).out()).contains("is broken, as it was found");
  }

  @Test
  void theNextFailureLeavesTheFirstMinimalScenarioAlone() {
    Path first = folder.resolve("minimal.yaml");
    shrink(MATCH_SET_BACK, "--shrink-runs", "5");
    String kept = Shell.read(first);

    Path other = MATCH_SET_BACK.resolveSibling("flaw-r07-old-vote.yaml");
    Answer answer = shrink(other, "--shrink-runs", "5");

    assertThat(first).hasContent(kept);
    assertThat(answer.out()).contains("file          flaw-r07-old-vote-minimal.yaml\n");
    assertThat(folder.resolve("flaw-r07-old-vote-minimal.yaml")).exists();

    shrink(MATCH_SET_BACK, "--shrink-runs", "50");
    assertThat(Shell.read(first)).isNotEqualTo(kept).contains("check: raft/match-grows");
  }

  @Test
  void aPlaceThatCannotBeWrittenIsRefusedBeforeTheSearch() {
    Path file = shell.write("file", "in the way");
    shell = shell.with(new Impatience(0)); // whoever gets as far as to the search is told so

    assertThat(shrink(MATCH_SET_BACK, "--out", file.resolve("minimal.yaml").toString()))
        .isEqualTo(
            new Answer(
                70,
                "",
                "faultline: cannot write " + file.resolve("minimal.yaml") + ": Not a directory\n"));
    assertThat(shrink(MATCH_SET_BACK, "--out", folder.toString()).err())
        .isEqualTo("faultline: cannot write " + folder + ": it is a folder\n");
  }

  @Test
  void whatBreaksNoCheckIsLeftAlone() {
    Path calm =
        shell.write(
            "calm.yaml",
            "duration: 1s\nsystem: { protocol: raft }\nchecks: [raft/election-safety]\n");
    Answer answer = shrink(calm, "--out", folder.resolve("minimal.yaml").toString());

    assertThat(answer.code()).isEqualTo(4);
    assertThat(answer.err())
        .isEqualTo("faultline: " + calm + ": violates no check, so there is nothing to shrink\n");
    assertThat(folder.resolve("minimal.yaml")).doesNotExist();
  }

  @Test
  void aSmallerScenarioThatNeverEndsIsSaid() {
    Path failure = shell.scenarioOfAReadThatMatters();

    Answer answer = shell.probe("shrink", failure, "--hang-after", "200ms");

    assertThat(answer.code()).isEqualTo(1);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err())
        .startsWith("faultline: " + failure + " was not shrunk: a candidate run hung\n")
        .containsPattern("\nfaultline: a handler of seed [0-9]+ never returned, after event ")
        .contains("at dev.faultline.testkit.ProbeProtocol$Server.loop");
  }

  @Test
  void theResultGoesIntoTheFolderOfTheFailure() throws Exception {
    Path recorded = shell.write("run/scenario.yaml", Files.readString(MATCH_SET_BACK));
    Answer answer = shrink(recorded.getParent(), "--shrink-runs", "5");

    assertThat(answer.code()).isZero();
    assertThat(folder.resolve("run/minimal.yaml")).exists();
    assertThat(recorded).hasSameTextualContentAs(MATCH_SET_BACK);
  }

  @Test
  void fuzzShrinksAFailureAsShrinkDoesWithTheSameLimit() throws IOException {
    shell.run(
        "fuzz",
        MATCH_SET_BACK.resolveSibling("minority-partition.yaml").toString(),
        "--set",
        "system.flaw=R13",
        "--seeds",
        "2..2",
        "--shrink-runs",
        "400",
        "--no-canary",
        "--no-likelihood",
        "--out",
        folder.toString());
    Path minimal;
    try (Stream<Path> files = Files.walk(folder)) {
      minimal = files.filter(file -> file.endsWith("minimal.yaml")).findFirst().orElseThrow();
    }
    Path again = folder.resolve("again.yaml");

    shell.run(
        "shrink",
        minimal.resolveSibling("found.yaml").toString(),
        "--shrink-runs",
        "400",
        "--out",
        again.toString());

    assertThat(withoutComments(again)).isEqualTo(withoutComments(minimal));
  }

  private static List<String> withoutComments(Path file) throws IOException {
    return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList();
  }
}
