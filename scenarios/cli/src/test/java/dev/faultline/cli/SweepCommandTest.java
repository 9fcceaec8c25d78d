package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.record.AtomicDirectoryWriter;
import dev.faultline.output.record.FolderLock;
import dev.faultline.output.support.ExitCode;
import dev.faultline.testkit.ProbeProtocol.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class SweepCommandTest {
  /** Four servers that carry 400/s together. */
  private static final String POOL =
      """
      duration: 3s
      system: { protocol: balancer, nodes: 4 }
      network: { latency: { empirical: { file: delays.csv } } }
      workload: { clients: 2, rate: 300/s, work: { exponential: { mean: 10ms } }, timeout: 10s }
      checks: [balancer, { latency: { p99: "< 400ms" } }]
      """;

  private static final String GRID =
      "--vary system.config.policy=random,least-requests --vary workload.rate=";

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void writeScenario() {
    shell = Shell.in(folder);
    shell.write("library/pool.yaml", POOL);
    shell.write("library/delays.csv", "1ms\n2ms\n");
  }

  private Answer sweep(Shell in, String options, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "sweep",
                shell.file("library/pool.yaml").toString(),
                "--out",
                shell.file("out").toString()));
    words.addAll(List.of(options.split(" ")));
    words.addAll(List.of(more));
    return in.run(words.toArray(String[]::new));
  }

  private Path result(String name) {
    return shell.file("out/pool/sweep-policy-rate/" + name);
  }

  private static JsonNode json(Answer answer) {
    assertThat(answer.err().lines())
        .allMatch(
            line -> line.matches("faultline: (progress: |note: network.latency.empirical).*"));
    return JsonMapper.shared().readTree(answer.out());
  }

  private Map<Path, String> tablesAndCharts() throws IOException {
    try (Stream<Path> files = Files.list(result(""))) {
      return files
          .filter(file -> file.toString().matches(".*\\.(csv|json|md|svg)"))
          .collect(Collectors.toMap(Path::getFileName, Shell::read));
    }
  }

  @Test
  void namesTheHighestLoadAndRanksThereRatherThanInOverload() {
    Answer answer = sweep(shell, GRID + "100/s,200/s,600/s --seeds 2");

    assertThat(answer.code()).as(answer.err()).isZero();
    assertThat(answer.out())
        .containsPattern("least-requests .* up to 200/s\n +random .* up to 200/s");
    assertThat(Shell.read(result("sweep.csv")))
        .hasLineCount(13)
        .startsWith("system.config.policy,workload.rate_per_s,seed,result,")
        .contains("\nrandom,100,1,hold,,", "\nleast-requests,600,2,missed,latency.p99,");
    assertThat(Shell.read(result("sweep.svg")))
        .containsPattern(">at rate 200/s \\([45]. % load\\)<")
        .contains("2 seeds do not show which setting is best", "limit 400 ms");
    for (String chart : List.of("sweep", "latency", "distribution", "availability", "servers")) {
      assertThat(result(chart + ".png")).isNotEmptyFile();
      assertThat(Shell.read(result(chart + ".svg"))).contains(">random<", ">least-requests<");
      assertThat(Shell.read(result("sweep.md"))).contains("(" + chart + ".png)");
    }
  }

  @Test
  void theReplayCommandGivesTheRunOfItsRow() {
    JsonNode sweep =
        json(sweep(shell, GRID + "600/s --seeds 7..7 --set duration=2s --json --no-files"));
    String replay = sweep.at("/examples/0/replay").asString().replace("./faultline ", "");

    JsonNode run = json(shell.run((replay + " --json --no-files").split(" ")));

    assertThat(run.get("fingerprint")).isEqualTo(sweep.at("/runs/0/fingerprint"));
    assertThat(run.at("/latencyMillis/p99").asDouble())
        .isCloseTo(sweep.at("/runs/0/p99_ms").asDouble(), within(0.001));
    assertThat(shell.file("out")).doesNotExist();
  }

  @Test
  void givingUpOnSlowRequestsDoesNotWin() {
    JsonNode sweep =
        json(
            sweep(
                shell,
                "--vary workload.timeout=20ms,10s --vary workload.rate=100/s,200/s --json --no-files"));

    assertThat(sweep.at("/runs/1/p99_ms").asDouble())
        .isLessThan(sweep.at("/runs/3/p99_ms").asDouble());
    assertThat(sweep.at("/runs/1/p99_of_all_ms").isNull()).isTrue();
    assertThat(sweep.at("/lines/0/values/workload.timeout").asString()).isEqualTo("10s");
  }

  @Test
  void neitherJobsNorCtrlCNorATornJournalChangeAByte() throws IOException {
    String options = GRID + "100/s,200/s --seeds 2 --jobs ";
    sweep(shell, options + 3);
    Map<Path, String> whole = tablesAndCharts();
    AtomicDirectoryWriter.delete(shell.file("out"));

    // A run looks for Ctrl-C about 500 times.
    Answer cut = sweep(shell.with(new Impatience(2400)), options + 1);
    long done = Shell.read(result("sweep.csv")).lines().count() - 1;
    assertThat(cut.code()).isEqualTo(ExitCode.UNDECIDED);
    assertThat(cut.out()).contains("UNFINISHED", done + " of 8 runs done");
    String journal = Shell.read(result("runs.journal"));
    Files.writeString(result("runs.journal"), journal.substring(0, journal.length() - 9));

    assertThat(sweep(shell, options + 2).out()).containsPattern("reused +" + (done - 1) + " run");
    assertThat(tablesAndCharts()).isEqualTo(whole);
    assertThat(sweep(shell, GRID + "50/s,100/s,200/s --seeds 3").out())
        .contains("8 runs from before");
  }

  @Test
  void anotherFocusGetsItsOwnHeatMaps() {
    sweep(shell, GRID + "100/s,200/s");
    sweep(shell, GRID + "100/s,200/s --at 100/s");

    assertThat(Shell.read(result("servers.svg"))).contains("at rate 100/s", ">random<");
  }

  @Test
  void whatChangedIsNotReusedAndWhatWasThereIsNotLost() {
    sweep(shell, GRID + "100/s --classpath", shell.file("classpath").toString());
    assertThat(isReused(shell.running(new Version("9.9", "other")))).isFalse();
    assertThat(result("sweep.png")).doesNotExist();

    for (Map.Entry<String, String> change :
        Map.of(
                "library/pool.yaml",
                "disk: { sync: 7ms }",
                "library/delays.csv",
                "3ms",
                "classpath/META-INF/services/dev.faultline.simulation.Protocol",
                "\n")
            .entrySet()) {
      String before = Shell.read(shell.file(change.getKey()));
      shell.write(change.getKey(), before + change.getValue());
      assertThat(isReused(shell)).as(change.getKey()).isFalse();
      shell.write(change.getKey(), before);
    }
    assertThat(isReused(shell)).isTrue();
  }

  /** With Ctrl-C before the first run, a sweep is complete only if all of it was there. */
  private boolean isReused(Shell in) {
    return json(sweep(
            in.with(new Impatience(0)),
            GRID + "100/s --json --classpath",
            shell.file("classpath").toString()))
        .get("complete")
        .asBoolean();
  }

  @Test
  void valuesStayText() {
    sweep(shell, "--set duration=1s --vary", "about==1+1,\"<b>|a,&\"");

    Path files = shell.file("out/pool/sweep-about");
    assertThat(Shell.read(files.resolve("sweep.csv")))
        .contains("\n'=1+1,1,", "\n\"\"\"<b>|a,&\"\"\",1,");
    assertThat(Shell.read(files.resolve("sweep.md"))).contains("| \"\\<b\\>\\|a,\\&\" |");
    assertThat(Shell.read(files.resolve("sweep.svg")))
        .contains("&lt;b&gt;|a,&amp;")
        .doesNotContain("<b>");
  }

  @ParameterizedTest
  @CsvSource({
    "forgetting, pass, 1, VIOLATION",
    "forgetting, violation, 0, DONE",
    "looping, pass, 1, UNFINISHED",
    "silent, pass, 2, UNDECIDED"
  })
  void aPointThatMisbehavesDecidesTheExitCode(
      String behaviour, String expect, int code, String word) {
    Answer answer =
        shell.probe(
            "sweep",
            shell.scenario(Behaviour.SOUND, "recovery: false", "expect: " + expect),
            "--vary",
            "system.config.behaviour=sound," + behaviour,
            "--no-files",
            "--hang-after",
            "2s");

    assertThat(answer.code()).as(answer.toString()).isEqualTo(code);
    assertThat(answer.out()).startsWith(word).containsPattern("checks\n +sound .* hold");
    assertThat(answer.out() + answer.err()).containsPattern("replay .*behaviour=" + behaviour);
  }

  @ParameterizedTest
  @CsvSource({"'sound,forgetting', true", "sound, false", "forgetting, false"})
  void aPassBesideAViolationGetsANoteAboutItsSeeds(String behaviours, boolean hasNote) {
    Answer answer =
        shell.probe(
            "sweep",
            shell.scenario(Behaviour.SOUND),
            "--vary=system.config.behaviour=" + behaviours,
            "--no-files");

    assertThat(answer.code()).isLessThan(2);
    assertThat(answer.out().replaceAll("\\s+", " ").contains("1 seed can miss a violation"))
        .as(answer.out())
        .isEqualTo(hasNote);
  }

  @Test
  void theImpactOfSeveralSeedsIsLabelledAsThatOfTheWorst() {
    String crash = "--set=faults=[{ at: 1s, for: 1s, crash: { target: s1 } }]";
    String options = "--no-files --vary workload.rate=50/s,100/s --seeds ";

    assertThat(sweep(shell, options + 2, crash).out()).contains("worst fault, any seed");
    assertThat(sweep(shell, options + 1, crash).out()).containsPattern("worst fault +served");
  }

  @Test
  void aLackOfMemoryIsNoResult() {
    Answer answer =
        shell.probe(
            "sweep",
            shell.scenario(Behaviour.SOUND),
            "--vary",
            "system.config.behaviour=sound,hoarding",
            "--no-files");

    assertThat(answer.code()).isEqualTo(ExitCode.INTERNAL_ERROR);
    assertThat(answer.out()).contains("1 of 2 runs done");
    assertThat(answer.err()).contains("out of memory");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workload.rate                            | expected PATH=a,b,c
          workload.rate=1/s,                       | expected a value
          workload.rate=1/s,60/m                   | is given twice
          workload.rate=1..9/s:3                   | bounds of the same type
          workload.rate=1/s..9/s:1                 | at least 2
          workload.rate=a..b:3                     | expected a rate, duration
          workload.rate=1/s,2/s --at 3/s           | workload.rate: 1/s, 2/s
          checks=[a,b                              | balanced brackets
          about="a,b                               | expected a closing
          seed=1,2                                 | the seed cannot be varied
          duration=1s --vary duration=2s           | varied twice
          duration=1s --jobs 0                     | --jobs: expected
          duration=1s --seeds 0                    | at least one seed
          duration=1s,9s --set measure.from=2s     | (with duration=1s)
          system.config.policy=p2c,rendom          | --vary system.config.policy=rendom:
          duration=1s..9s:73 --seeds 137           | 10 001 runs; expected at most 10 000
          duration=1s..9s:99999999999999999999999  | with --yes
          duration=1s,2s --seeds 50001 --yes       | 100 002 runs
          """)
  void badInputGetsOneLineAndLeavesNothing(String options, String message) {
    Answer answer = sweep(shell, "--vary " + options);

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).hasLineCount(1).contains(message);
    assertThat(shell.file("out")).doesNotExist();
  }

  @Test
  void yesAllowsMoreRuns() {
    assertThat(sweep(shell.with(new Impatience(0)), "--vary duration=1s --seeds 10001 --yes").out())
        .contains("0 of 10 001 runs done");
  }

  @Test
  void aLoadThatClientsDidNotCarryDoesNotHold() {
    Answer answer =
        sweep(
            shell,
            "--set workload.open=1 --set workload.timeout=500ms --set checks=[balancer] --vary workload.rate=20/s,1000/s --no-files");
    assertThat(answer.out())
        .contains("up to 20/s")
        .containsPattern("1000/s +failed +failed +failed .* missed: too few clients")
        .doesNotContainPattern("1000/s .* 100 %");
  }

  @Test
  void listedOperationsHaveNoRateToVary() {
    Answer answer =
        sweep(
            shell,
            GRID + "1/s,2/s",
            "--set=operations=[{ at: 1s, client: c1, request: { work: 1ms } }]");
    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("--vary workload.rate: the scenario lists its operations");
  }

  @Test
  void aRangeWithoutItsNumberGetsAHint() {
    assertThat(sweep(shell, GRID + "100/s..900/s").err()).contains("add :N", "100/s..900/s:5");
  }

  @Test
  void oneSweepAtATimeHasAFolder() throws IOException {
    FolderLock lock = FolderLock.take(result(""), "sweep");
    Answer refused = sweep(shell, GRID + "100/s");
    lock.close();

    assertThat(refused.code()).isEqualTo(70);
    assertThat(refused.out()).isEmpty();
    assertThat(refused.err())
        .endsWith("faultline: another sweep is writing to " + result("") + "\n");
    assertThat(result("runs.journal")).doesNotExist();
  }
}
