package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.MetricCollectorLookup;
import dev.faultline.simulation.Upgradable;
import dev.faultline.values.NodeId;
import dev.faultline.values.Sections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A system's own figures, from its meter to the output of each command. */
class OwnFiguresTest {
  private static final String SCENARIO =
      """
      name: own
      duration: 3s
      system: { protocol: measuring, nodes: 1 }
      workload: { service: register, clients: 3, rate: 50/s, timeout: 100ms }
      faults: [{ at: 1s, for: 1s, crash: { target: n1 } }]
      checks:
        - figure: { bytesMoved: { atLeast: 1kB, atMost: 2KiB } }
        - figure: { writes: ">= 1" }
      skipChecks: [linearizable]
      """;

  private static final String BY_NODE = "--set=system.config.byNode=true";

  @TempDir Path folder;

  private Shell shell() {
    Shell shell = Shell.in(folder);
    shell.write(
        "classpath/META-INF/services/dev.faultline.simulation.Protocol",
        FiguresProtocol.class.getName());
    return shell;
  }

  private Shell.Answer run(String command, String... options) {
    Shell shell = shell();
    return shell.probe(command, shell.write("own.yaml", SCENARIO), options);
  }

  private JsonNode result(String... settings) {
    String[] options =
        Stream.concat(Stream.of("--no-files", "--json"), Stream.of(settings).map("--set="::concat))
            .toArray(String[]::new);
    return JsonMapper.shared().readTree(run("run", options).out());
  }

  @Test
  void aRunPrintsAndStoresItsFiguresAndReplaysItsGates() {
    assertThat(run("run").out())
        .startsWith("PASS")
        .contains(
            "bytes moved: 2 kB",
            "move time: >= 2 s",
            "a move is unfinished",
            "load skew: too few shards",
            "a crash moves <data>");

    Path results = folder.resolve("out/own/seed-1");
    JsonNode values =
        JsonMapper.shared().readTree(results.resolve("result.json")).at("/figures/values");
    assertThat(values.at("/bytesMoved/value").asInt()).isEqualTo(2000);
    assertThat(values.at("/moveTime/value").isNull()).isTrue();
    assertThat(values.at("/moveTime/atLeast").asInt()).isEqualTo(2000);
    assertThat(Shell.read(results.resolve("report.html")))
        .contains("copy rate", "a crash moves")
        .doesNotContain("<data>");
    assertThat(Shell.read(results.resolve("figures.svg")))
        .contains("copy rate", "shard 9", "requests &lt;by&gt; node", "99.9 %", "fault active")
        .doesNotContain("nothing");
    assertThat(Shell.read(results.resolve("scenario.yaml")))
        .contains("atLeast: 1kB", "atMost: 2KiB");
    assertThat(shell().probe("replay", results).out())
        .contains("PASS", "figure.bytesMoved", "figure.writes");
  }

  @Test
  void figuresWithSubjectsAreTabulatedGatedAndReplayed() {
    String gates =
        "--set=checks=[{figure: {crashes: '<= 0', of: n1}}, {figure: {of: n2, crashes: '<= 0'}},"
            + " {figure: {hops: '< 2', of: c1->n1}}]";

    assertThat(run("run", BY_NODE, gates).out())
        .containsPattern("node +crashes\n +n1 +1\n +n2 +0\n +link +hops\n +c1 -> n1 +1")
        .contains("crashes (n1): 1, expected <= 0");
    assertThat(shell().probe("replay", folder.resolve("out/own/seed-1")).out())
        .contains("broken     figure.n1.crashes", "figure.c1.n1.hops, figure.n2.crashes");
  }

  @ParameterizedTest
  @CsvSource({
    "measure, 2, a bug in measure",
    "onOperation, 2, a bug in onOperation",
    "on, 1, a bug in on",
    "metrics, 1, two figures have the same key"
  })
  void aBugInACollectorIsReportedAsTheProtocols(String method, int code, String message) {
    String checks = code == 2 ? "[{figure: {writes: '>= 0'}}]" : "[linearizable]";
    Shell.Answer answer =
        run("run", "--no-files", "--set=system.config.broken=" + method, "--set=checks=" + checks);

    assertThat(answer.code()).as(answer.toString()).isEqualTo(code);
    assertThat(answer.out().replaceAll("\\s+", " ")).contains(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"measure", "onOperation", "onHistory"})
  void aBugInACollectorIsNamedWithoutAGateOnIt(String method) {
    Shell.Answer answer =
        run(
            "run",
            "--no-files",
            "--set=system.config.broken=" + method,
            "--set=checks=[linearizable]");

    assertThat(answer.out().replaceAll("\\s+", " ")).contains("a bug in " + method);
  }

  @ParameterizedTest
  @CsvSource({
    "measure, linearizable",
    "measure, {figure: {writes: '>= 0'}}",
    "onOperation, linearizable"
  })
  void aBugInABuiltInCollectorIsAnInternalError(String method, String check) {
    String broken = "--set=system.config.broken=" + FiguresProtocol.BUILT_IN + method;
    Shell.Answer answer = run("run", "--no-files", broken, "--set=checks=[" + check + "]");

    assertThat(answer.code()).as(answer.toString()).isEqualTo(70);
    assertThat(answer.complaints()).contains("a bug in " + method);
  }

  @ParameterizedTest
  @CsvSource({"{figure: {writes: '>= 0'}}, true", "{availability: {atLeast: 1%}}, false"})
  void aGateOnACollectorOfTheHistoryOverridesHistorySummaryWithAWarning(
      String check, boolean warns) {
    Shell.Answer answer =
        run(
            "run",
            "--no-files",
            "--set=system.config.broken=none",
            "--set=history=summary",
            "--set=checks=[" + check + "]");

    assertThat(answer.code()).as(answer.toString()).isZero();
    assertThat(answer.complaints().contains("need every operation: figure.writes"))
        .as(answer.toString())
        .isEqualTo(warns);
  }

  @Test
  void aProblemSuggestsTheGateOnItsSubject() {
    assertThat(
            run("run", "--no-files", BY_NODE, "--set=checks=[{figure: {crashes: '<= 0', of: n2}}]")
                .out())
        .contains("1 node was stopped", "{ figure: { crashes: \"<= 0\", of: \"n1\" } }");
  }

  @Test
  void aSweepHasAColumnForEachSubject() throws IOException {
    run(
        "sweep",
        BY_NODE,
        "--set=checks=[linearizable]",
        "--vary=network.latency=1ms,2ms",
        "--seeds=1",
        "--jobs=1",
        "--out=" + folder.resolve("out"));

    assertThat(written("sweep.csv"))
        .contains("figure_n1_crashes,figure_n2_crashes,figure_c1_n1_hops,", ",1,0,1,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true  | crashes: '<= 0'         | crashes is measured for each node; name one, as in 'of: n1'",
        "true  | crashes: '<= 0', of: n3 | expected n1 or n2",
        "false | writes: '<= 0', of: n1  | writes is measured only for the whole system"
      })
  void aGateOnAnUnknownSubjectIsRefused(boolean byNode, String gate, String error) {
    assertThat(
            run(
                    "run",
                    "--set=system.config.byNode=" + byNode,
                    "--set=checks=[{figure: {" + gate + "}}]")
                .complaints())
        .contains(error);
  }

  @Test
  void metersSeeEachOperationWithOrWithoutAHistory() {
    JsonNode kept = result("history=full");

    assertThat(kept.at("/figures/values/seen/value").asInt())
        .isPositive()
        .isEqualTo(kept.at("/ledger/due").asInt());
    assertThat(result("history=summary").get("figures")).isEqualTo(kept.get("figures"));
  }

  @Test
  void figuresThatAreZeroAreOnlyNamed() {
    assertThat(run("run", "--no-files", "--set=faults=[]", "--set=checks=[linearizable]").out())
        .containsPattern("zero +bytes moved")
        .doesNotContain("0 B");
  }

  @Test
  void metersChangeNoFingerprint() {
    JsonNode without = result("system.config.size=0", "checks=[linearizable]");

    assertThat(without.has("figures")).isFalse();
    assertThat(result().get("fingerprint")).isNotNull().isEqualTo(without.get("fingerprint"));
  }

  @Test
  void anUpgradableSystemKeepsItsMeters() {
    FiguresProtocol protocol = new FiguresProtocol();
    Deployment<?> system =
        protocol.deploy(protocol.defaults(), List.of(NodeId.of("n1")), Optional.empty());

    assertThat(
            MetricCollectorLookup.of(Upgradable.of(system, system), Sections.NONE, 0, 1, List.of()))
        .isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bytesMoved: { atMost: 2kB }           | PASS
          bytesMoved: { below: 2kB }            | VIOLATION
          bytesMoved: "> 2kB"                   | VIOLATION
          moveTime: { atLeast: 2s }             | PASS
          moveTime: { atLeast: 3s }             | UNDECIDED
          moveTime: { atMost: 2s }              | UNDECIDED
          moveTime: { below: 2s }               | VIOLATION
          moveTime: { atLeast: 1s, atMost: 4s } | UNDECIDED
          moveTime: { atLeast: 3s, atMost: 4s } | UNDECIDED
          skew: { atLeast: 0 }                  | UNDECIDED
          """)
  void aGateDecidesOnlyWhatTheValueProves(String gate, String verdict) {
    assertThat(run("run", "--no-files", "--set=checks=[{ figure: { " + gate + " } }]").out())
        .startsWith(verdict);
  }

  @Test
  void aRunThatHitsABoundMissesNoGate() {
    assertThat(run("run", "--no-files", "--set=bounds.events=50").out())
        .startsWith("UNDECIDED")
        .contains("figure.bytesMoved: the run stopped early");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          byteMoved: { atMost: 1GB }      | did you mean 'bytesMoved'
          bytesMoved: { atmost: 1GB }     | did you mean 'atMost'
          bytesMoved: { atMost: 5 }       | checks[0].figure.bytesMoved.atMost: expected a size
          bytesMoved: 1GB                 | expected a limit
          moveTime: "< 1GB"               | expected a duration
          skew: { atLeast: 2, below: 2 }  | no value is
          skew: "< 2", writes: "< 2"      | a check of its own
          """)
  void aGateThatCannotApplyIsRefused(String gate, String message) {
    Shell.Answer answer = run("run", "--set=checks=[{ figure: { " + gate + " } }]");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.complaints()).contains(message);
  }

  @Test
  void aSystemWithoutFiguresRefusesTheGateAtItsPlace() {
    assertThat(run("run", "--set=system.protocol=raft").complaints())
        .contains("own.yaml:7:13", "raft measures no figures");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka    | lag: '< 50'               | lag must be limited with another gate, as in { log: { lag: "< 50" } }
          kafka    | lagg: '< 50'              | limit the figures of kafka with the gate log
          services | p99: '< 5ms', of: db      | or { service: { name: "db", p99: "< 5ms" } }
          services | p99: '< 5ms', of: api->db | { edge: { from: "api", to: "db", p99: "< 5ms" } } or
          services | restarts: '<= 0'          | as in { service: { name: "api", restarts: "<= 0" } }
          """)
  void aFigureWithAnotherGateNamesIt(String protocol, String gate, String message) {
    String services =
        ", config: { services: { api: { endpoints: { get: { calls: [db] } } }, db: { endpoints: { get: { cpu: 1ms } } } } }";
    String scenario =
        "system: { protocol: %s%s }\nchecks: [{ figure: { %s } }]\n"
            .formatted(protocol, protocol.equals("services") ? services : "", gate);
    Shell shell = shell();
    Shell.Answer answer = shell.probe("run", shell.write("aliased.yaml", scenario));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.complaints()).contains(message);
  }

  @Test
  void aComparisonHasAColumnForEachRun() {
    assertThat(
            run(
                    "compare",
                    "--with=system.config.size=1",
                    "--with=system.config.size=3",
                    "--with=system.config.size=4",
                    "--no-files")
                .out())
        .containsPattern("bytes moved +2 kB +1 kB +3 kB +4 kB")
        .containsPattern("move time +>= 2 s +1 s +>= 2 s")
        .containsPattern("load skew +- +- +1.5")
        .containsOnlyOnce("a crash moves");
  }

  @Test
  @Tag("system")
  void aComparisonChartsLargePanels() throws IOException {
    assertThat(
            run(
                    "compare",
                    "--with=system.config.size=100",
                    "--json",
                    "--out=" + folder.resolve("out"))
                .out())
        .contains("\"value\": 100000");
    assertThat(written("comparison-figures.svg"))
        .contains("100 kB", "500 lanes", "94 lower lines", "fresh reads");
  }

  @Test
  @Tag("system")
  void aSweepKeepsFiguresAndCurvesWhenItResumes() throws IOException {
    String[] options = {
      "--vary=system.config.size=1,3", "--seeds=2", "--out=" + folder.resolve("out")
    };

    assertThat(run("sweep", options).out())
        .containsPattern("1 +1 kB +1 s +-")
        .containsPattern("3 +3 kB +>= 2 s +1.5");
    assertThat(written("sweep.csv"))
        .contains(
            "figure_moveTime_ms,figure_moveTime_ms_at_least", ",1000,1000,,,", ",3000,,2000,1.5,");
    assertThat(written("curves.svg")).contains("fresh reads", "move time", "p99 of all");
    String first = written("runs.journal") + written("sweep.json") + written("curves.svg");

    assertThat(run("sweep", options).out()).startsWith("DONE");
    assertThat(written("runs.journal") + written("sweep.json") + written("curves.svg"))
        .isEqualTo(first);
  }

  private String written(String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("out"))) {
      return Shell.read(files.filter(file -> file.endsWith(name)).findFirst().orElseThrow());
    }
  }
}
