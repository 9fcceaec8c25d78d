package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The figures of gates with a scope in summaries, files and charts, and sweeps as gates. */
@Tag("system")
class WorstSpanTest {
  /** For one second, each request to s1 is lost: a tenth of that second with ten servers. */
  private static final String API =
      """
      name: api
      duration: 10s
      recovery: false
      system: { protocol: balancer, nodes: { servers: 10 }, config: { policy: round-robin } }
      network: { latency: 1ms }
      workload: { clients: 1, rate: 100/s, arrivals: constant, work: 5ms, timeout: 200ms }
      faults: [{ at: 4009ms, for: 1s, crash: { target: s1 } }]
      checks:
        - { availability: { atLeast: 94%, window: 2s } }
        - { latency: { p99: "< 1s", during: faults } }
      """;

  private static final String AVAILABILITY =
      "--set=checks=[{ availability: { atLeast: 94%, window: 2s } }]";

  @TempDir private Path folder;

  private Answer call(String command, String... more) {
    Shell shell = Shell.in(folder);
    Stream<String> first =
        Stream.of(command, shell.write("s.yaml", API).toString(), "--out=" + folder);
    return shell.run(Stream.concat(first, Stream.of(more)).toArray(String[]::new));
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve("api").resolve(file));
  }

  private JsonNode json(String file) throws IOException {
    return JsonMapper.shared().readTree(read(file));
  }

  @Test
  void aPassingRunShowsWhatItsGateJudged() throws IOException {
    Answer answer = call("run", AVAILABILITY);

    assertThat(answer.code()).isZero();
    assertThat(answer.out()).contains("availability  99 %", "availability.window: 95 % in 3.");
    JsonNode worst = json("seed-1/result.json").findValue("worst");
    assertThat(worst.get("share").asDouble()).isEqualTo(0.95);
    assertThat(worst.get("fromMillis").asDouble()).isBetween(3000.0, 4100.0);
    assertThat(worst.get("toMillis").asDouble() - worst.get("fromMillis").asDouble())
        .isEqualTo(2000);
    assertThat(read("seed-1/availability.svg"))
        .contains("availability 95 % in the worst 2 s, limit 94 % met<", ">worst span<");
  }

  @Test
  void theTitleHasTheFigureOfTheGateThatIsMissed() throws IOException {
    Answer answer =
        call(
            "run",
            "--set=checks=[{ latency: { p95: '< 100ms', window: 10s } },"
                + " { latency: { p95: '< 150ms', window: 1s } }]");

    assertThat(answer.out()).contains("latency.p95.window.2: at least 200 ms in");
    assertThat(read("seed-1/latency.svg"))
        .contains("p95 at least 200 ms in the worst 1 s, limit 150 ms missed<", ">worst span<");
  }

  @Test
  void aSweepTabulatesAndPlotsTheJudgedFigureAgainstItsLimit() throws IOException {
    Answer answer = call("sweep", "--vary=system.nodes.servers=5,10,20", "--seeds=2", AVAILABILITY);

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern("worst span +availability.window\n +5 +90 %\n +10 +95 %\n +20 +97.5 %\n");
    JsonNode sweep = json("sweep-servers/sweep.json");
    assertThat(sweep.at("/runs/0/availability_window_percent").asDouble()).isEqualTo(90);
    assertThat(sweep.at("/lines/0/holdsFrom").asString()).isEqualTo("10");
    assertThat(sweep.at("/lines/0/answer").asString()).isEqualTo("with at least 10 servers");
    assertThat(read("sweep-servers/sweep.csv")).contains("availability_window_from_ms");
    assertThat(read("sweep-servers/sweep.svg"))
        .contains(
            ">availability in the worst 2 s<",
            ">limit 94 %<",
            "median latency, worst availability");
    assertThat(read("sweep-servers/availability.svg"))
        .contains("in the worst 2 s by servers: from 90 % to 97.5 %", ">limit 94 %<");

    Answer again = call("sweep", "--vary=system.nodes.servers=5,10,20", "--seeds=2", AVAILABILITY);
    assertThat(again.out()).as("the journal keeps the figures").contains("reused", "97.5 %");
  }

  @Test
  void aSweepPlotsTheLatencyOfTheWorstFault() throws IOException {
    call("sweep", "--vary=system.nodes.servers=5,10", "--seeds=2");

    for (String chart : List.of("sweep", "latency")) {
      assertThat(read("sweep-servers/" + chart + ".svg"))
          .contains(">p99 during the worst fault<", ">limit 1 s<");
    }
  }

  @Test
  void theFootnoteSaysThatAvailabilityIsAMean() throws IOException {
    call("sweep", "--vary=system.nodes.servers=5,10", "--seeds=2", "--set=checks=[balancer]");

    assertThat(read("sweep-servers/sweep.svg")).contains("median latency, mean availability");
  }

  @Test
  void aSweepWithoutVaryRunsTheScenarioUnderSeveralSeeds() throws IOException {
    Answer answer = call("sweep", "--seeds=3", AVAILABILITY);

    assertThat(answer.out()).contains("1 point × 3 seeds");
    assertThat(json("sweep/sweep.json").get("runs")).hasSize(3);
    assertThat(read("sweep/sweep.svg")).contains("All checks hold in 3 runs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { availability: { atLeast: 94%, window: 2s } } | pass      | 0 | 0
          { availability: { atLeast: 96%, window: 2s } } | pass      | 1 | 1
          { latency: { p99: "< 1s", window: 2s } }       | pass      | 2 | 2
          { availability: { atLeast: 96%, window: 2s } } | violation | 0 | 0
          { availability: { atLeast: 94%, window: 2s } } | violation | 1 | 1
          { latency: { p99: "< 1s", window: 2s } }       | undecided | 0 | 0
          """)
  void failOnMissHasTheExitCodesOfRun(String check, String expect, int code, int withoutFlag) {
    String checks = "--set=checks=[" + check + "]";
    String expected = "--set=expect=" + expect;

    assertThat(call("run", checks, expected, "--no-files").code()).isEqualTo(code);
    Answer gate = call("sweep", checks, expected, "--no-files", "--seeds=2", "--fail-on-miss");
    assertThat(gate.code()).isEqualTo(code);
    assertThat(gate.out().startsWith("FAILED")).isEqualTo(code == 1);
    assertThat(call("sweep", checks, expected, "--no-files").code()).isEqualTo(withoutFlag);
  }

  @Test
  void aComparisonNamesASaturatedServerAndDoesNotBlameTheClients() {
    Answer answer =
        call(
            "compare",
            "--no-files",
            "--set=faults=[]",
            "--set=checks=[balancer]",
            "--set=system.nodes.servers=1",
            "--set=workload={ clients: 4, open: 1, rate: 100/s, work: 20ms, timeout: 1s }",
            "--with=system.config.policy=random");

    assertThat(answer.out()).contains("s1 is 100 % busy").doesNotContain("workload.open");
  }
}
