package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The section {@code slo} and the error budget, in each command. */
@Tag("system")
class ErrorBudgetTest {
  /**
   * Every other request goes to a server that is down for two seconds, so 100 are lost. A day at
   * 100/s has 8 640 000 requests, of which 8 640 may be bad: the fault uses 1.157 %.
   */
  private static final String HALF =
      """
      name: half
      duration: 10s
      slo: { availability: 99.9%, window: 1d }
      system: { protocol: balancer, nodes: 2, config: { policy: round-robin } }
      network: { latency: 1us }
      workload: { clients: 1, rate: 100/s, arrivals: constant, work: 1us, timeout: 100ms }
      faults: [{ at: 2s, for: 2s, crash: { target: s1 } }]
      checks: [{ errorBudget: "< 10%" }]
      """;

  /** One of two routes, with a quarter of the load, fails for 30s. */
  private static final String ROUTES =
      """
      name: routes
      duration: 1m
      system:
        protocol: services
        config:
          services: { shop: { replicas: 1 }, search: { replicas: 1 } }
          ingress: { routes: { shop: 75%, search: 25% } }
          monitoring: { slo: 99.99%, scrape_interval: 1s, evaluation_interval: 1s }
      workload: { clients: 1, rate: 40/s, arrivals: constant }
      faults: [{ at: 10s, for: 30s, errors: { target: search } }]
      """;

  private static final String SLOW_SERVER =
      "--set=faults=[{ at: 2s, for: 2s, slow: { target: s1, by: 4ms } }]";
  private static final String CLOSED_LOOP =
      "--set=workload={ clients: 1, think: 10ms, work: 1us, timeout: 100ms }";

  @TempDir private Path folder;

  private String out(String yaml, String command, String... more) {
    Shell shell = Shell.in(folder);
    Stream<String> first = Stream.of(command, shell.write("given.yaml", yaml).toString());
    return shell.run(Stream.concat(first, Stream.of(more)).toArray(String[]::new)).out();
  }

  /** Returns the summary of a run, with each row on one line. */
  private String run(String... options) {
    String[] all =
        Stream.concat(Stream.of("--no-files"), Stream.of(options)).toArray(String[]::new);
    return out(HALF, "run", all).replaceAll("\n {16}", " ");
  }

  private JsonNode json(String yaml, String command, String... options) {
    String[] all =
        Stream.concat(Stream.of("--no-files", "--json"), Stream.of(options)).toArray(String[]::new);
    return JsonMapper.shared().readTree(out(yaml, command, all));
  }

  @Test
  void aFaultUsesItsLostOperations() {
    assertThat(run())
        .startsWith("PASS")
        .containsPattern("lost +budget.*\n.* 100 +1.16 %")
        .contains("8 640 errors in 1 day at 99.9 % · the worst fault fits into it 86 times");
    JsonNode result = json(HALF, "run");
    assertThat(result.at("/errorBudget/operations").asDouble()).isEqualTo(8640);
    assertThat(result.at("/faults/0/errorBudget/share").asDouble())
        .isCloseTo(100.0 / 8640, within(1e-8));
    assertThat(result.at("/faults/0/errorBudget/eventsThatFit").asInt()).isEqualTo(86);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2s", "2001ms"})
  void theFaultsOfOneOutageAreJudgedTogether(String second) {
    String both =
        "--set=faults=[{ at: 2s, for: 2s, crash: { target: s1 } }, { at: %s, for: 2s, crash: { target: s2 } }]"
            .formatted(second);

    assertThat(run(both, "--set=checks=[{ errorBudget: '< 2%' }]"))
        .startsWith("VIOLATION")
        .containsPattern("(?s)the faults .* used\\s+2.31%");
    assertThat(run(both, "--set=checks=[{ errorBudget: '< 2.5%' }]")).startsWith("PASS");
  }

  @Test
  void theRateIsThatAfterTheWarmUpAndTheWindowIsThirtyDaysByDefault() {
    JsonNode result = json(HALF, "run", "--set=slo.window=null", "--set=measure.from=1s");

    assertThat(result.at("/errorBudget/operations").asDouble()).isEqualTo(30 * 8640);
  }

  @Test
  void theStartUpDoesNotLowerTheRate() {
    JsonNode result =
        json(
            HALF,
            "run",
            "--set=duration=4s",
            "--set=system={ protocol: raft, nodes: 3, config: { electionTimeout: 1500ms..2s } }",
            "--set=workload={ service: kv, clients: 1, rate: 100/s, arrivals: constant, open: unlimited }",
            "--set=faults=[{ at: 3s, crash: { target: follower } }]");

    assertThat(result.at("/availability/startUp/untilMillis").asDouble()).isGreaterThan(1500);
    assertThat(result.at("/errorBudget/operations").asDouble()).isCloseTo(8640, within(50.0));
  }

  @Test
  void theGateAppliesToEachFault() {
    String twice =
        "--set=faults=[{ at: 1s, for: 1s, crash: { target: s1 } }, { at: 5s, for: 2s, crash: { target: s2 } }]";

    assertThat(run(twice, "--set=checks=[{ errorBudget: '< 1.2%' }]")).startsWith("PASS");
    assertThat(run(twice, "--set=checks=[{ errorBudget: '< 1%' }]"))
        .startsWith("VIOLATION")
        .contains("the crash fault at 5s used 1.16% of the error budget");
  }

  /** The first fault loses 100 requests. The second has lost 50 at the end, and goes on. */
  @Test
  void anUnfinishedFaultLeavesTheGateUndecidedEvenIfAnotherUsedMore() {
    String twice =
        "--set=faults=[{ at: 2s, for: 2s, crash: { target: s1 } }, { at: 9s, crash: { target: s2 } }]";

    assertThat(run(twice))
        .startsWith("UNDECIDED")
        .contains("the crash fault at 9s used at least 0.579% of the error budget");
  }

  @Test
  void slowSuccessesCountOnlyIfTheLatencyIsStated() {
    String used = "/faults/0/errorBudget/operations";

    assertThat(json(HALF, "run", SLOW_SERVER).at(used).asInt(-1)).isZero();
    assertThat(json(HALF, "run", SLOW_SERVER, "--set=slo.latency=2ms").at(used).asInt())
        .isEqualTo(100);
  }

  /** The server stays down for the last 8s, and loses 400 requests. */
  @Test
  void aFaultThatStillCausesErrorsGivesALowerBound() {
    String forGood = "--set=faults=[{ at: 2s, crash: { target: s1 } }]";

    assertThat(run(forGood))
        .startsWith("UNDECIDED")
        .contains(">= 4.63 %", "fits into it at most 21 times");
    assertThat(run(forGood, "--set=checks=[{ errorBudget: '< 4%' }]")).startsWith("VIOLATION");
  }

  /** One dead server in 400 loses 0.25 % of the requests. */
  @Test
  void errorsThatAreTooRareForADipGiveALowerBoundToo() {
    JsonNode fault =
        json(
                HALF,
                "run",
                "--set=system.nodes=400",
                "--set=duration=40s",
                "--set=system.config.errors={ s2: 10% }",
                "--set=workload.rate=400/s",
                "--set=faults=[{ at: 1200ms, crash: { target: s1 } }]")
            .at("/faults/0");

    assertThat(fault.get("recover").asString()).isEqualTo("no dip");
    assertThat(fault.at("/errorBudget/lowerBound").asBoolean()).isTrue();
  }

  @Test
  void aClosedLoopHasNoBudget() {
    assertThat(run(CLOSED_LOOP))
        .startsWith("UNDECIDED")
        .contains("error budget  not measured: a closed loop")
        .doesNotContain("fits");
  }

  /** The endpoint always fails 5 % of the requests, which is half of what 90 % allows. */
  @Test
  void errorsWithoutFaultsLeaveLessRoomForFaults() {
    String lossy =
        "--set=system.config.services={ shop: { endpoints: { default: { errors: 5% } } }, search: { endpoints: { default: { errors: 5% } } } }";
    JsonNode budget = json(ROUTES, "run", lossy, "--set=slo.availability=90%").get("errorBudget");
    double normal = budget.get("shareWithoutFaults").asDouble();

    assertThat(normal).isCloseTo(0.5, within(0.15));
    assertThat(budget.at("/worstFault/eventsThatFit").asDouble())
        .isCloseTo((1 - normal) / budget.at("/worstFault/share").asDouble(), within(2.0));
    assertThat(out(ROUTES, "run", "--no-files", lossy))
        .containsPattern("this run's error rate without faults would use [\\d ]+ % in that time")
        .contains("the worst fault does not fit into the rest");
  }

  @Test
  void aRecordingKeepsTheObjective() {
    out(HALF, "run", "--out=" + folder);
    String recording = folder.resolve("half/seed-1").toString();

    assertThat(Shell.in(folder).run("replay", recording, "--no-files").out())
        .contains("fits into it 86 times");
  }

  @Test
  void aSweepVariesTheObjectiveAndResumesWithItsFigures() throws IOException {
    String[] options = {
      "--vary=slo.availability=99%,99.9%", "--seeds=1", "--jobs=1", "--out=" + folder
    };
    out(HALF, "sweep", options);

    assertThat(out(HALF, "sweep", options))
        .containsPattern("error budget.*\n +99% .* 0.116 %.*\n +99.9% .* 1.16 %");
    Path files = folder.resolve("half/sweep-availability");
    assertThat(Files.readString(files.resolve("sweep.csv")))
        .contains("error_budget_percent", ",1.157407");
    assertThat(Files.readString(files.resolve("sweep.md"))).contains("| error budget |");
  }

  /**
   * The worst case of the other tables has the lowest availability, which slowness leaves alone.
   */
  @Test
  void aSweepShowsTheBudgetOfEveryPointThatUsedSome() {
    String swept =
        out(
            HALF,
            "sweep",
            SLOW_SERVER,
            "--set=slo.latency=3ms",
            "--vary=faults[0].slow.by=1ms,4ms",
            "--vary=slo.availability=99%,99.9%",
            "--seeds=1",
            "--jobs=1",
            "--no-files");

    assertThat(swept)
        .containsPattern("error budget, by .*\n.*1ms +0 % +0 %\n.*4ms +0.116 % +1.16 %");
  }

  @Test
  void sweepsAndComparisonsOfAClosedLoopSayWhyTheyHaveNoColumn() {
    assertThat(out(HALF, "sweep", CLOSED_LOOP, "--seeds=1", "--no-files"))
        .contains("the error budget is not measured");
    assertThat(out(HALF, "compare", CLOSED_LOOP, "--with=slo.window=2d", "--no-files"))
        .contains("error budget  not measured");
  }

  @Test
  void eachRunOfAComparisonHasItsOwnObjective() {
    assertThat(out(HALF, "compare", "--with=slo.window=2d", "--no-files"))
        .containsPattern("1.16 % +PASS\n(.*\n)?.* 0.579 % +PASS")
        .contains("its own slo");
  }

  /** A quarter of the load reaches 14.4 times 0.01 % of an hour's requests after 20.7s. */
  @Test
  void sweepsAndComparisonsShowTheTimeToPageAndThatAnOutageWasPartial() {
    JsonNode swept = json(ROUTES, "sweep", "--seeds=1").at("/runs/0");
    JsonNode compared = json(ROUTES, "compare", "--with=slo.window=7d").at("/runs/0");

    assertThat(swept.get("page_ms").asDouble()).isCloseTo(21_700, within(4_000.0));
    assertThat(compared.get("pageMillis").asDouble())
        .isCloseTo(swept.get("page_ms").asDouble(), within(0.001));
    assertThat(swept.get("outage_load_percent").asDouble()).isCloseTo(25, within(3.0));
    assertThat(compared.get("longestOutageShareOfLoad").asDouble()).isCloseTo(0.25, within(0.03));
    String partial = " s \\(2[2-8] %\\)";
    assertThat(out(ROUTES, "sweep", "--seeds=1", "--no-files"))
        .containsPattern(partial)
        .contains("time to page");
    assertThat(out(ROUTES, "compare", "--with=slo.window=7d", "--no-files"))
        .containsPattern(partial)
        .contains("time to");
  }

  @Test
  void aDipWithoutLossesHasNoTimeToPage() {
    String slow = "--set=faults=[{ at: 10s, for: 30s, slow: { target: search, by: 20ms } }]";
    JsonNode run = json(ROUTES, "sweep", "--seeds=1", slow, "--set=slo.latency=15ms").at("/runs/0");

    assertThat(run.get("recover").asString()).isEqualTo("measured");
    assertThat(run.get("page").asString()).isEqualTo("untold");
  }

  /** About 300 errors among an hour's 144 000 requests are 0.21 %, or 2.1 times 0.1 %. */
  @Test
  void monitoringGivesTheDefaultObjectiveAndSaysHowNearItCameToPaging() {
    String objective = "--set=system.config.monitoring.slo=99.9%";
    JsonNode result = json(ROUTES, "run", objective);
    double lost = result.at("/faults/0/lost").asDouble();

    assertThat(result.at("/errorBudget/operations").asDouble()).isEqualTo(0.001 * 40 * 30 * 86_400);
    assertThat(result.at("/peakBurnRate/rate").asDouble())
        .isCloseTo(lost / 144_000 / 0.001, within(0.1));
    assertThat(out(ROUTES, "run", "--no-files", objective))
        .contains("slo/FastBurn pages above 14.4");
  }

  @Test
  void anAlertWithABurnRateSaysHowNearItCameToPaging() {
    String alert =
        "--set=system.config.monitoring={ scrape_interval: 1s, evaluation_interval: 1s,"
            + " alerts: { Own: { window: 1h, shortWindow: 5m, above: 1.44%, burnRate: 14.4 } } }";

    assertThat(out(ROUTES, "run", "--no-files", alert))
        .containsPattern("peaked at 2[.0-9]*; Own pages above 14.4");
    assertThat(
            out(
                ROUTES,
                "run",
                "--no-files",
                alert.replace("1.44%, burnRate: 14.4", "0.01%, burnRate: 1, for: 1h")))
        .contains("Own pages above 1, but only if");
  }

  @Test
  void twoDifferentObjectivesGetAWarning() {
    Shell shell = Shell.in(folder);
    String file = shell.write("routes.yaml", ROUTES).toString();

    assertThat(shell.run("run", file, "--no-files", "--set=slo.availability=99.9%").complaints())
        .contains("the alerts use 99.99%, but the error budget uses slo.availability, 99.9%");
    assertThat(shell.run("run", file, "--no-files", "--set=slo.availability=99.99%").complaints())
        .isEmpty();
  }

  @Test
  void aShrunkFailureKeepsTheObjective() {
    Path minimal = folder.resolve("minimal.yaml");
    out(HALF.replace("< 10%", "< 1%"), "shrink", "--shrink-runs=30", "--out=" + minimal);

    assertThat(minimal).content().contains("slo: { availability: 99.9%, window: 86400s }");
    assertThat(Shell.in(folder).run("replay", minimal.toString(), "--no-files").out())
        .contains("of the error budget, expected < 1%");
  }
}
