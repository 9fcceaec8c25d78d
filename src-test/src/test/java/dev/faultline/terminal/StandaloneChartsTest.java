package dev.faultline.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An image that is pasted into a document says what ran, and does not contradict itself. */
@Tag("system")
class StandaloneChartsTest {
  private static final Pattern TEXT = Pattern.compile("<text[^>]*>([^<]*)</text");

  private static final String TWO_REGIONS =
      """
      duration: 12s
      system: { protocol: raft, nodes: 3 }
      network: { loss: 0.1%, regions: { east: [n1, n2], west: [n3] }, matrix: { east: { west: 30ms } } }
      workload: { clients: 4, rate: 40/s, open: unlimited, timeout: 500ms }
      """;

  private static final String ALL_DOWN = "faults=[{ at: 3s, for: 6s, crash: { target: servers } }]";

  private Terminal terminal;

  @BeforeEach
  void open(@TempDir Path folder) {
    terminal = new Terminal(folder);
  }

  /** Runs a command, and returns the texts in one of the images that it wrote. */
  private List<String> texts(String image, String command, String yaml, String... options)
      throws IOException {
    String file = terminal.write(yaml);
    Path report =
        Path.of(
            terminal
                .type(
                    Stream.concat(
                            Stream.of(command, file, "--out", terminal.out()), Stream.of(options))
                        .toArray(String[]::new))
                .valueOf("Report"));
    return TEXT.matcher(Files.readString(report.resolveSibling(image + ".svg")))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"latency", "availability"})
  void aChartStatesTheSystemTheNetworkAndTheSeed(String image) throws IOException {
    assertThat(String.join(" ", texts(image, "run", TWO_REGIONS, "--seed", "7")))
        .contains(
            "raft, 3 nodes · one-way latency 1 ms plus round trips of up to 30 ms between 2 regions",
            "0.1 % of messages lost, not retransmitted",
            "seed 7",
            "verdict: pass · ")
        .doesNotContain("sessions");
  }

  @Test
  void aPassWithUncheckedLossesSaysBut() throws IOException {
    assertThat(texts("availability", "run", TWO_REGIONS, "--set", ALL_DOWN))
        .anyMatch(text -> text.startsWith("verdict: pass, but availability was 4"));
  }

  @Test
  void noAvailabilityIsClaimedIfAllOperationsAreInTheWarmUp() throws IOException {
    String scenario =
        """
        duration: 10s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 1, arrivals: { times: [0s] }, timeout: 10ms }
        measure: { from: 5s }
        """;

    assertThat(texts("availability", "run", scenario))
        .contains("case: no operations in the measured period");
  }

  @Test
  void eachRegionHasItsOwnMedian() throws IOException {
    assertThat(texts("latency", "run", TWO_REGIONS))
        .filteredOn(text -> text.startsWith("p50 "))
        .map(text -> text.substring(0, text.indexOf(" (")))
        .containsExactly("p50 in east", "p50 in west");
  }

  @Test
  void withoutAHistoryALaneCountsTheLosses() throws IOException {
    String scenario =
        """
        duration: 10s
        system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
        workload: { clients: 1, rate: 50/s, arrivals: constant, work: 1ms, timeout: 10ms }
        faults: [{ at: 4010ms, for: 2740ms, crash: { target: s1 } }]
        """;

    assertThat(texts("latency", "run", scenario)).contains("not successful", "137");
  }

  @Test
  void aStalledClosedLoopIsNotCalledFreeOfOutages() throws IOException {
    String scenario =
        """
        duration: 30s
        system:
          protocol: balancer
          nodes: { servers: 4, balancers: 1 }
          config:
            workers: 4
            policy: p2c
            choices: 3
            health: { check: { interval: 4s, timeout: 3s, unhealthyThreshold: 3 } }
        workload: { clients: 10, work: 50ms, timeout: 10s }
        faults: [{ at: 5s, for: 20s, crash: { target: s1 } }]
        """;

    assertThat(texts("availability", "run", scenario))
        .anyMatch(
            text -> text.matches("case: availability .*, outages of up to .* s not measurable"))
        .noneMatch(text -> text.contains("no outage"));
    assertThat(terminal.type("run", terminal.write(scenario), "--no-files").text())
        .containsPattern("no new operation succeeded for .* s, which in a closed loop");
  }

  @Test
  void aServerThatIsDownDoesNotLowerTheUtilisationInTheTitle() throws IOException {
    String scenario =
        """
        duration: 20s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { workers: 1, health: { check: true } } }
        workload: { clients: 4, rate: 70/s, arrivals: constant, work: 20ms, timeout: 10s }
        faults: [{ at: 5s, crash: { target: s1 } }]
        """;

    assertThat(texts("servers", "run", scenario))
        .anyMatch(text -> text.matches("case: servers are 8\\d % busy while up, saturated from .*"))
        .anyMatch(text -> text.startsWith("balancer, 3 nodes (s1–s2, b1) · "));
  }

  @Test
  void aGaugeThatIsAlsoAFigureShowsWhatIsLeft() throws IOException {
    String scenario =
        """
        duration: 8s
        system: { protocol: saga, nodes: 4 }
        workload: { service: orders, clients: 10, rate: 20/s }
        """;

    assertThat(String.join(" ", texts("latency", "run", scenario))).contains("0 at the end");
  }

  @Test
  void aComparisonHasTheLeadersAndOutagesOfEachRun() throws IOException {
    String crash = "faults=[{ at: 4s, for: 4s, crash: { target: leader } }]";

    assertThat(
            texts(
                "comparison",
                "compare",
                TWO_REGIONS,
                "--set",
                crash,
                "--set",
                "network=null",
                "--with",
                "system.protocol=multi-paxos"))
        .contains("1: leader", "2: leader", "1: outages", "2: outages", "successes/s")
        .anyMatch(text -> text.startsWith("1: raft, 3 nodes; 2: multi-paxos, 3 nodes · one-way"));
  }

  @Test
  void aSweepStatesWhatItsPointsHaveInCommon() throws IOException {
    assertThat(
            String.join(
                " ",
                texts("sweep", "sweep", TWO_REGIONS, "--vary", "system.nodes=3,5", "--seeds", "2")))
        .contains("raft", "one-way latency 1 ms", "0.1 % of messages lost", "seeds 1 to 2")
        .doesNotContain("3 servers");
  }

  @ParameterizedTest
  @CsvSource({
    "comparison, compare, --with=system.nodes=5, --seed=1",
    "sweep, sweep, '--vary=network.latency=1ms,2ms', --seeds=2"
  })
  void theTitleIsTheTerminalsConclusion(String image, String command, String change, String seeds)
      throws IOException {
    String answer =
        terminal
            .type(
                command,
                terminal.write(TWO_REGIONS),
                change,
                seeds,
                "--quiet",
                "--out",
                terminal.out())
            .text();

    assertThat(texts(image, command, TWO_REGIONS, change, seeds))
        .contains(answer.strip().replaceFirst("^DONE +", ""));
  }

  @Test
  void aRunWithScatteredLossesDoesNotLookBetterThanOneWithAnOutage() throws IOException {
    String crash =
        """
        duration: 6s
        system: { protocol: balancer, nodes: { servers: 2, balancers: 1 }, config: { policy: round-robin } }
        workload: { clients: 2, rate: 100/s, work: 1ms, timeout: 200ms }
        faults: [{ at: 2s, for: 3s, crash: { target: s1 } }]
        """;

    assertThat(texts("comparison", "compare", crash, "--with=system.nodes.servers=1"))
        .anyMatch(text -> text.matches("none, but 1\\d\\d operations lost"));
  }

  @Test
  void aSweepThatPassesWithManyLossesShowsThemInsteadOfALimitThatItSeemsToMiss()
      throws IOException {
    String deadServer =
        """
        duration: 4s
        system: { protocol: balancer, nodes: 4 }
        workload: { clients: 4, rate: 100/s, work: 5ms, timeout: 1s }
        faults: [{ at: 1s, kill: { target: s1 } }]
        checks: [{ latency: { p99: "< 100ms" } }]
        """;
    String policies = "--vary=system.config.policy=round-robin,random";
    String rates = "--vary=workload.rate=100/s,200/s";

    assertThat(texts("sweep", "sweep", deadServer, policies, rates, "--seeds=1"))
        .contains("operations that succeeded")
        .doesNotContain("limit 100 ms");
    assertThat(
            terminal
                .type(
                    "sweep", terminal.write(deadServer), policies, rates, "--seeds=1", "--no-files")
                .text())
        .containsPattern("All checks hold;.* availability falls to [78]\\d")
        .contains("available by rate");
  }
}
