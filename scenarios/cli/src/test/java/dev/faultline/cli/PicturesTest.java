package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.record.WrittenPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Charts and page show the scenario's limits and names. */
@Tag("system")
class PicturesTest {
  private static final String API =
      """
      name: api
      duration: 6s
      recovery: false
      system: { protocol: balancer, nodes: { servers: 3, balancers: 1 }, config: { policy: round-robin, balancers: { attemptTimeout: 50ms, retries: { attempts: 1 } } } }
      workload: { clients: 1, rate: 100/s, arrivals: constant, work: 5ms, timeout: 200ms }
      faults: [{ at: 2s, for: 1s, crash: { target: s2 } }]
      checks: [{ availability: { atLeast: 99.9% } }, { latency: { p99: "< 3s" } }]
      """;

  private static final String SHOP =
      """
      name: shop
      duration: 8s
      system:
        protocol: saga
        nodes: 3
        config:
          services: [stock, payment]
          steps:
            - { do: reserve, undo: release, at: stock, refuses: 20% }
            - { do: charge, undo: refund, at: payment }
      workload: { service: orders, clients: 20, rate: 10/s, timeout: 3s }
      faults: [{ at: 2s, for: 4s, crash: { target: n3 } }]
      """;

  @TempDir private Path folder;

  private String out(String command, String scenario, String... more) {
    Shell shell = Shell.in(folder);
    Stream<String> first = Stream.of(command, shell.write("s.yaml", scenario).toString());
    return shell.run(Stream.concat(first, Stream.of(more)).toArray(String[]::new)).out();
  }

  private Path find(String file) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(path -> path.endsWith(file)).findFirst().orElseThrow();
    }
  }

  @Test
  void limitsAreDrawnAndTitlesHaveTheirVerdicts() throws IOException {
    out("run", API.replace("p99: \"< 3s", "p50: \"< 1s"), "--out=" + folder);

    assertThat(find("availability.svg"))
        .content()
        .contains(">limit 99.9 %<", ">99 %<", "limit 99.9 % missed<");
    assertThat(find("latency.svg"))
        .as("the axis reaches a limit far above all latencies")
        .content()
        .contains(">p50 limit 1 s<", "p50 limit 1 s met<", ">1 s<");
    assertThat(find("servers.svg")).content().doesNotContain("queue length");

    JsonNode page = WrittenPage.read(find("report.html")).run();
    assertThat(page.at("/load/latencyLimits/0/at").asDouble()).isEqualTo(1e6);
    assertThat(page.at("/load/success/limits/0/at")).isEqualTo(page.at("/load/success/ticks/3/at"));
    assertThat(page.at("/load/success/ticks/3/text").asString()).isEqualTo("99.9 %");
    assertThat(page.at("/load/maps/0/measure").asString()).isEqualTo("utilisation");
    assertThat(page.at("/load/maps/0/rows/0/down")).isEmpty();
    assertThat(page.at("/load/maps/0/rows/1/down")).isNotEmpty();
    assertThat(page.get("nodes").findValuesAsString("note")).contains("balancers", "servers");
  }

  @Test
  void sweepsAndComparisonsDrawTheLimits() throws IOException {
    out(
        "sweep",
        API,
        "--vary=system.nodes.servers=3,4",
        "--seeds=1",
        "--jobs=1",
        "--out=" + folder);

    assertThat(find("sweep.svg")).content().contains(">limit 99.9 %<", ">99 %<", ">limit 3 s<");
    assertThat(find("availability.svg")).content().contains(">limit 99.9 %<");

    out("compare", API, "--with=system.config.balancers.retries.attempts=3", "--out=" + folder);

    assertThat(find("comparison.svg"))
        .content()
        .contains(">limit 99.9 %<", ">p99 limit 3 s<")
        .containsPattern(">[^<]* violates availability \\(one seed\\)<");
  }

  @Test
  void peopleReadTheNamesOfServicesAndProgramsTheIds() throws IOException {
    assertThat(out("run", SHOP, "--out=" + folder))
        .contains("crash payment")
        .doesNotContain("crash n3");
    assertThat(out("explain", SHOP)).contains("crash payment");
    assertThat(find("latency.svg")).content().contains(">crash payment<");
    assertThat(find("result.json")).content().contains("crash n3").doesNotContain("crash payment");

    JsonNode page = WrittenPage.read(find("report.html")).run();
    assertThat(page.get("nodes").findValuesAsString("name"))
        .startsWith("orchestrator", "stock", "payment");
    assertThat(page.at("/nodes/2/note").asString()).isEqualTo("n3");
    assertThat(page.at("/faults/0/label").asString()).isEqualTo("crash payment");
  }

  @Test
  void aComparisonKeepsTheNamesThatNoSideContradicts() throws IOException {
    String faults =
        "--set=faults=[{ at: 1s, for: 1s, crash: { target: n1 } },"
            + " { at: 3s, for: 1s, crash: { target: n3 } }]";

    assertThat(
            out(
                "compare",
                SHOP,
                faults,
                "--with=system.protocol=saga-by-events",
                "--out=" + folder))
        .contains("crash n1", "crash payment");
    assertThat(find("comparison.svg")).content().contains(">crash n1<", ">crash payment<");
  }

  @Test
  void aLimitThatOnlyUnansweredOperationsBreakSaysSo() throws IOException {
    out(
        "run",
        API.replace("< 3s", "< 100ms").replace("attemptTimeout: 50ms", "attemptTimeout: 1s"),
        "--out=" + folder);

    assertThat(find("latency.svg"))
        .content()
        .contains(
            ">api: p99 limit 100 ms missed, counting unanswered operations; p99 of successes");
  }

  @Test
  void businessOutcomesOverTimeAddUpToThoseOfTheResult() throws IOException {
    out("run", SHOP, "--out=" + folder);

    assertThat(find("availability.svg")).content().contains(">completed<", ">refused by a step<");
    assertThat(find("latency.svg")).content().contains(">refused<", ">timed out<");
    JsonNode result = JsonMapper.shared().readTree(find("result.json"));
    JsonNode ledger = result.get("ledger");
    JsonNode page = WrittenPage.read(find("report.html")).run();
    assertThat(ledger.get("refused").asLong()).isPositive();
    assertThat(page.toString()).contains("\"" + ledger.get("refused") + " more, by the business\"");
    Map<String, Long> totals = new HashMap<>();
    for (JsonNode curve : page.at("/load/outcomes")) {
      curve
          .get("counts")
          .forEach(count -> totals.merge(curve.get("key").asString(), count.asLong(), Long::sum));
    }
    assertThat(totals)
        .containsEntry("completed", ledger.get("succeeded").asLong())
        .containsEntry("refused", ledger.get("refused").asLong());
    assertThat(totals.values().stream().mapToLong(Long::longValue).sum())
        .isEqualTo(result.at("/availability/counted").asLong() + ledger.get("refused").asLong());
  }

  @Test
  void ordersWithoutAnOutcomeAreNamedAsInTheSummary() throws IOException {
    String summary =
        out(
            "run",
            SHOP,
            "--set=workload.timeout=500ms",
            "--set=workload.open=unlimited",
            "--out=" + folder);

    assertThat(summary).contains(" timed out");
    assertThat(find("availability.svg")).content().contains(">timed out<");
  }

  @Test
  void theLimitOfAWindowSaysSo() throws IOException {
    out("run", API, "--set=checks=[{ latency: { p99: '< 3s', window: 2s } }]", "--out=" + folder);

    assertThat(find("latency.svg")).content().contains(">p99 limit 3 s in any 2 s<");
  }
}
