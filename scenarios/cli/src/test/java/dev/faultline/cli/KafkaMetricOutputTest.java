package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The figures of a partitioned log, from its meter to the output of each command. */
@Tag("system")
class KafkaMetricOutputTest {
  private static final String SCENARIO =
      """
      name: log
      duration: 3s
      system: { protocol: metered, nodes: 1 }
      workload: { service: register, clients: 3, rate: 50/s, timeout: 100ms }
      faults: [{ at: 1s, for: 1s, crash: { target: n1 } }]
      checks: [{ log: { topic: orders, lost: "<= 3" } }]
      skipChecks: [linearizable]
      diagnostics: { ignore: [checks/skipped] }
      """;

  @TempDir Path folder;

  private Shell.Answer run(String command, String... options) {
    Shell shell = Shell.in(folder);
    shell.write(
        "classpath/META-INF/services/dev.faultline.simulation.Protocol",
        MeteredProtocol.class.getName());
    return shell.probe(command, shell.write("log.yaml", SCENARIO), options);
  }

  @Test
  void aRunPrintsAndStoresItsAnswers() {
    assertThat(run("run").out())
        .startsWith("PASS")
        .contains(
            "a crash loses records",
            "records lost  3 of ",
            "0 in the log",
            "unserved",
            "on orders-0 from 1 s");

    Path results = folder.resolve("out/log/seed-1");
    assertThat(Shell.read(results.resolve("result.json")))
        .contains("\"lost\": 3", "\"fromMillis\": 1000", "\"longestStall\": null");
    assertThat(Shell.read(results.resolve("scenario.yaml"))).contains("topic: orders");
    assertThat(Shell.read(results.resolve("report.html")))
        .contains("a crash loses records", "but acknowledged records were lost");
    assertThat(Shell.read(results.resolve("partitions.svg")))
        .contains("3 acknowledged records lost", "orders-0", "n1 · ISR n1", "crash n1");
    assertThat(Shell.read(results.resolve("consumers.svg"))).contains("peak lag 7", "billing");
    assertThat(results.resolve("figures.svg")).doesNotExist();
  }

  @Test
  void aGateCatchesLostRecords() {
    assertThat(run("run", "--no-files", "--set=system.config.loss=4").out())
        .startsWith("VIOLATION")
        .contains("log.orders.lost", "4, expected <= 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          checks=[{ log: { topic: order, lost: "<= 0" } }]   | orders
          checks=[{ log: { group: biling, lag: "< 9" } }]    | billing
          checks=[{ log: { group: billing, lost: "<= 0" } }] | is measured for each topic
          checks=[{ log: { stall: "< 5" } }]                 | a duration
          checks=[{ log: { produced: "> 5MB/s" } }]          | a rate
          system.protocol=raft                              | raft has no partitioned log
          """)
  void aGateThatCannotApplyIsRefused(String setting, String message) {
    Shell.Answer answer = run("run", "--set=" + setting);

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { log: { lag: "< 9" } }                  | true
          { log: { lost: "<= 3" } }                | false
          { log: { topic: orders, lost: "<= 3" } } | false
          { writesLost: "<= 3" }                   | false
          """)
  void aLossIsShownBesideTheVerdictUnlessAGateCoversIt(String gate, boolean isShown) {
    String out = run("run", "--no-files", "--set=checks=[" + gate + "]").out();

    assertThat(out).startsWith("PASS");
    assertThat(out.contains("- { log: { lost: \"<= 0\" } }")).isEqualTo(isShown);
  }

  @Test
  void aComparisonChartsTheFigures() throws IOException {
    run("compare", "--with=system.config.loss=2", "--out=" + folder.resolve("out"));

    try (Stream<Path> files = Files.walk(folder.resolve("out"))) {
      assertThat(files.filter(file -> file.endsWith("comparison-log.svg")).map(Shell::read))
          .singleElement()
          .asString()
          .contains("acknowledged records lost", "Highest lag of a group");
    }
  }

  @Test
  void aComparisonHasAColumnForEachRun() {
    assertThat(run("compare", "--with=system.config.loss=2", "--no-files").out())
        .containsPattern("acknowledged records lost +3 +2")
        .doesNotContain("skipped");
  }

  @Test
  void aSweepKeepsTheFiguresWhenItResumes() {
    String[] options = {
      "--vary=system.config.loss=0,2", "--seeds=1", "--out=" + folder.resolve("out"), "--json"
    };

    assertThat(run("sweep", options).out()).contains("\"log_lost\": 2", "\"log_lag\": 7");
    assertThat(run("sweep", options).out()).contains("\"log_lost\": 2", "\"log_lag\": 7");
    assertThat(run("sweep", Arrays.copyOf(options, 3)).out())
        .containsPattern("topics, worst seed +lost +duplicated +leaderless\n.* 0 +0 .*\n.* 2 +0 ")
        .containsPattern("groups, worst seed +stall +lag +reprocessed");
  }

  @Test
  void theWorstSeedOfASweepHasTheLowestThroughput() {
    String[] options = {
      "--vary=system.config.loss=2", "--seeds=3", "--out=" + folder.resolve("out"), "--json"
    };
    List<Double> rates =
        Pattern.compile("\"log_produced_per_s\": ([0-9.]+)")
            .matcher(run("sweep", options).out())
            .results()
            .map(match -> Double.valueOf(match.group(1)))
            .sorted()
            .toList();

    assertThat(rates).hasSize(3).doesNotHaveDuplicates();
    assertThat(run("sweep", Arrays.copyOf(options, 3)).out())
        .containsPattern(
            "throughput, worst seed +produced .*\n.* "
                + MetricUnit.PER_SECOND.format(rates.getFirst()));
  }
}
