package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.record.WrittenPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What commands print and write about runs with workers, a warm-up and no history. */
@Tag("system")
class UnderLoadTest {
  /** Each server gets a request of 10 ms every 20 ms; its answer takes four messages of 1 ms. */
  private static final String EVEN =
      """
      name: even
      duration: 6s
      system: { protocol: balancer, nodes: 3, config: { policy: round-robin } }
      network: { latency: 1ms }
      workload: { clients: 1, rate: 150/s, arrivals: constant, work: 10ms, timeout: 1s }
      measure: { from: 2s }
      checks: [{ latency: { p99: "< 100ms" } }]
      """;

  private static final String SLOW = "--set=faults=[{ at: 3s, slow: { target: s2, factor: 20x } }]";

  @TempDir private Path folder;

  private String out(String command, String... more) {
    Shell shell = Shell.in(folder);
    Stream<String> first = Stream.of(command, shell.write("even.yaml", EVEN).toString());
    return shell.run(Stream.concat(first, Stream.of(more)).toArray(String[]::new)).out();
  }

  private JsonNode json(String... more) {
    return JsonMapper.shared()
        .readTree(
            out(
                "run",
                Stream.concat(Stream.of("--json", "--no-files"), Stream.of(more))
                    .toArray(String[]::new)));
  }

  @Test
  void theSummaryHasTheMeanTheWarmUpAndTheServers() {
    assertThat(out("run", "--no-files"))
        .contains("2 s · 600 operations measured after it", "mean 14 ms · p50 14 ms")
        .containsPattern("all 3 +50 % busy · queue 0, max 0 · 600 requests");
    assertThat(out("run", "--no-files", SLOW)).contains("busiest s2");
  }

  @Test
  void aServerThatIsDownDoesNotLowerTheUtilisationOfTheOthers() {
    String down = "--set=faults=[{ at: 1s, crash: { target: s1 } }]";

    assertThat(out("run", "--no-files", down)).containsPattern("all 3 +50 % busy while up");
    String slowThenDown =
        "--set=faults=[{ at: 0s, slow: { target: s1, factor: 1.8x } }, { at: 3s, crash: { target: s1 } }]";
    assertThat(out("run", "--no-files", slowThenDown))
        .containsPattern("busiest s1 +[89]\\d % busy while up");
  }

  @Test
  void theResultIsTheSameWithAHistory() {
    JsonNode counted = json(SLOW);
    JsonNode kept = json(SLOW, "--set=history=full");
    assertThat(counted.get("warmUpMillis").asInt()).isEqualTo(2000);
    assertThat(counted.at("/servers/0/utilisation").asDouble()).isBetween(0.49, 0.51);
    for (String key : List.of("operations", "latencyMillis", "availability", "servers", "groups")) {
      assertThat(counted.get(key)).as(key).isNotEmpty().isEqualTo(kept.get(key));
    }
  }

  @Test
  void aLongRunKeepsItsEndAndReplaysFromItsGenerator() throws IOException {
    assertThat(out("run", "--set=duration=100s", "--out=" + folder)).contains("no history.jsonl");
    Path files = folder.resolve("even/seed-1");
    assertThat(files.resolve("history.jsonl")).doesNotExist();
    assertThat(files.resolve("servers.svg")).content().contains(">s3<", "warm-up");
    assertThat(files.resolve("latency.svg"))
        .content()
        .contains("slowest", "mean 14 ms", ", not charted", "max 50 %");
    JsonNode page = WrittenPage.read(files.resolve("report.html")).run();
    assertThat(page.get("events").asInt()).isGreaterThan(80_000);
    assertThat(page.at("/steps/rows").asInt()).isEqualTo(50_000);
    assertThat(page.at("/load/traffic/50/max").asInt()).isEqualTo(14_000);
    assertThat(page.at("/load/maps/0/rows/2/values/50").asDouble()).isEqualTo(0.5);
    assertThat(Shell.in(folder).run("replay", files.toString()).out()).contains("the same run");
  }

  @Test
  void whatTheEndCutsOffIsNotDrawnAsTrouble() {
    out("run", "--set=history=full", "--set=workload.work=18ms", "--out=" + folder);
    assertThat(folder.resolve("even/seed-1/history.jsonl")).content().contains("unknown");
    assertThat(folder.resolve("even/seed-1/latency.svg"))
        .content()
        .doesNotContain(">timed out<", ">failed<");
  }

  @Test
  void aRunThatStopsInItsWarmUpClaimsNoAvailability() {
    assertThat(out("run", "--set=bounds.events=500", "--out=" + folder))
        .contains("before anything was measured")
        .doesNotContain("100 %");
    assertThat(folder.resolve("even/seed-1/availability.svg"))
        .content()
        .contains("stopped in the warm-up");
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void clientsWithSeveralOpenOperationsGetNoEstimateMadeForOne(String history) {
    String said =
        out(
            "run",
            "--no-files",
            "--set=history=" + history,
            "--set=workload.open=2",
            "--set=workload.rate=400/s");
    assertThat(said).contains("never started", "workload.open").doesNotContain("or a rate of");
  }

  @Test
  void aComparisonHasMeansAndSharesMessagesAmongTheWarmUpToo() {
    assertThat(out("compare", "--no-files", "--with=network.latency=2ms"))
        .containsPattern("mean +p50")
        .containsPattern("=2ms +18 ms +18 ms .* 4\\.0 ")
        .containsPattern("seed 1 · (899|900) operations");
  }

  @Test
  void aMissedThresholdIsToldByWhereRequestsPiledUp() {
    assertThat(out("explain", SLOW))
        .containsSubsequence(
            "Before any fault",
            "slow s2",
            "Answers are slowest",
            "The queue of s2",
            "Of 600 operations");
  }

  @Test
  void goodputThatStaysAwayIsNoStandstill() {
    assertThat(out("explain", SLOW, "--set=system.config.recoverWithin=1s", "--set=duration=60s"))
        .containsSubsequence(
            "goodput did not come back",
            "The queue of s2",
            "All faults are over",
            "had not recovered")
        .doesNotContain("no client has got anything done");
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void neitherStragglersNorTheStartOfABurstAreOutages(String history) {
    for (String work : List.of("100ms", "{ lognormal: { median: 40ms, p99: 400ms } }")) {
      assertThat(
              out(
                  "run",
                  "--no-files",
                  "--set=history=" + history,
                  "--set=system.config.workers=50",
                  "--set=workload.arrivals={ bursts: { on: 500ms, off: 500ms } }",
                  "--set=workload.work=" + work))
          .contains("no outage");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pause, 500ms, 150/s, constant",
    "crash, 2s, 5/s, constant",
    "pause, 900ms, null, null"
  })
  void aRealOutageIsTheSameWithAHistory(String fault, String length, String rate, String arrivals) {
    List<JsonNode> outages =
        Stream.of("full", "summary")
            .map(history ->
                json(
                        "--set=history=" + history,
                        "--set=workload.work=1ms",
                        "--set=workload.rate=" + rate,
                        "--set=workload.arrivals=" + arrivals,
                        "--set=faults=[{ at: 3s, for: "
                            + length
                            + ", "
                            + fault
                            + ": { target: b1 } }]")
                    .findValue("outages"))
            .toList();
    assertThat(outages.getFirst()).hasSize(1).isEqualTo(outages.getLast());
  }

  @Test
  void faultsAreOverWhenTheLastOneEnds() {
    assertThat(
            out(
                "explain",
                SLOW.replace("3s,", "3s, for: 20s,"),
                "--set=system.config.recoverWithin=1s",
                "--set=duration=50s"))
        .containsPattern("23.000 s +All faults are over");
  }

  @Test
  void headlineAndStepsRoundAlike() {
    assertThat(out("explain", "--set=network.latency=414ms", "--set=workload.timeout=5s"))
        .contains("is 1.67s", "p99 1.67s");
  }

  @Test
  void thePageCutsALongListOfArrivalsShort() throws IOException {
    Shell.in(folder).write("times.csv", "3s\n" + "7s\n".repeat(10_019));
    out(
        "run",
        "--set=workload.rate=null",
        "--set=workload.arrivals={ file: " + folder.resolve("times.csv") + " }",
        "--out=" + folder);
    JsonNode details = WrittenPage.read(folder.resolve("even/seed-1/report.html")).details();
    assertThat(details.get("scenario").asString())
        .contains("- and 10000 more", "checks:")
        .hasSizeLessThan(5000);
  }
}
