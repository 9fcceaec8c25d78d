package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The summary gives throughput, regions and the reasons of losses, and says nothing false. */
@Tag("system")
class ServiceLevelSummaryTest {
  private static final String SERVERS =
      """
      duration: 12s
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 50 } }
      network: { latency: 1ms, tcp: true }
      workload: { clients: 2, rate: 40/s, arrivals: constant, work: 20ms, timeout: 500ms }
      """;

  private static final String REGIONS =
      """
      duration: 12s
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, config: { workers: 50 } }
      network:
        regions: { east: [s1, c1, c2], west: [c3] }
        matrix: { east: { west: 80ms } }
      workload: { clients: 3, rate: 60/s, work: 10ms, timeout: 500ms }
      """;

  /** Without the transfer, the leader of this seed is far from the clients. */
  private static final String PLACED_LEADER =
      """
      duration: 50s
      system: { protocol: raft, nodes: 5, config: { pipeline: 64 } }
      network:
        regions: { a: [n1, n2, c1..c20], b: [n3, n4], c: [n5] }
        matrix: { a: { b: 20ms, c: 80ms }, b: { c: 80ms } }
      workload: { service: kv, clients: 20, rate: 50/s, open: unlimited, mix: { put: 100% } }
      measure: { from: 5s }
      faults:
        - { at: 2s, transfer: { target: n1 } }
        - { at: 25s, for: 20s, crash: { target: b } }
      """;

  private static final String QUICK_LOOP = "workload={ clients: 2, work: 8ms }";
  private static final String CLOSED_LOOP = "workload={ clients: 2, work: 98ms }";

  @TempDir private Path folder;

  private String out(String scenario, String... settings) {
    return Shell.in(folder).runText(scenario, List.of(), settings).out();
  }

  /** Returns the summary without its line breaks. */
  private String text(String scenario, String... settings) {
    return out(scenario, settings).replaceAll("\\s+", " ");
  }

  @Test
  void throughputIsWhatAnOverloadedServerCompletesAfterTheWarmUp() {
    assertThat(
            text(
                SERVERS,
                "measure.from=4s",
                "system.config={ workers: 1, queue: 1000 }",
                "workload.work=50ms",
                "workload.timeout=1m"))
        .contains("throughput 20/s");
  }

  @Test
  void anErrorRateIsGivenWithItsPeriodAndTimeoutsAreNotInTheLatency() {
    assertThat(
            text(
                SERVERS,
                "system.nodes.servers=2",
                "workload.open=unlimited",
                "faults=[{ at: 4s, for: 4s, pause: { target: s1 } }]"))
        .containsPattern("degraded [45]\\d % lost in [34][.\\d]*–[78][.\\d]* s")
        .contains("successes only");
    assertThat(text(SERVERS)).doesNotContain("degraded", "successes only");
  }

  @Test
  void anErrorRateSaysHowManyLossesAreOutsideItsPeriod() {
    String first = "faults=[{ at: 1s, for: 3s, crash: { target: s1 } }";
    String second = ", { at: 8s, for: 500ms, crash: { target: s1 } }";
    String servers = "system.nodes.servers=2";

    // The count is that of the second fault's row.
    assertThat(text(SERVERS, servers, first + second + "]"))
        .containsPattern(
            "and (\\d+) operations at other times .* 8 s crash s1 \\S+ % \\S+ ms \\1 ");
    assertThat(text(SERVERS, servers, first + "]"))
        .contains("degraded")
        .doesNotContain("other times");
  }

  @Test
  void aClosedLoopShowsALargeFallOfItsThroughput() {
    String slow = "faults=[{ at: 4s, for: 4s, slow: { target: s1, factor: %s } }]";

    assertThat(text(SERVERS, CLOSED_LOOP, slow.formatted("5x")))
        .containsPattern("[34](\\.5)?/s instead of (19.5|20)/s during the fault at 4 s");
    assertThat(text(SERVERS, CLOSED_LOOP, slow.formatted("1.2x"))).doesNotContain("/s during");
  }

  @Test
  void aFallOfThroughputWithoutADipIsInTheFaultsLine() {
    String quick = QUICK_LOOP;
    String gate = "checks=[{ timeToRecover: < 1s }]";
    String slow = "faults=[{ at: 4s, for: 4s, slow: { target: s1, factor: 5x } }]";
    String crash = "faults=[{ at: 4s, for: 4s, crash: { target: s1 } }]";

    assertThat(concise(quick, gate, slow))
        .containsPattern("slow s1 .*throughput was 4\\d(\\.\\d)?/s instead of 200/s,")
        .startsWith("PASS case");
    String drift = slow.replace("[", "[{ at: 3s, for: 6s, clock: { target: s1, drift: 1% } }, ");
    assertThat(concise(quick, drift)).contains("instead of 200/s during the fault at 4 s");
    for (String overlapping :
        List.of(
            "{ at: 5s, for: 200ms, crash: { target: s1 } }",
            "{ at: 5s, for: 1s, slow: { target: s1, factor: 8x } }")) {
      String both = slow.replace("[", "[" + overlapping + ", ");
      assertThat(concise(quick, both))
          .as(overlapping)
          .contains("instead of 200/s during the fault at 4 s");
    }
    assertThat(concise(quick, crash)).contains("outage").doesNotContain("throughput was");
  }

  @Test
  void theSlowFaultsWithinAHarmlessOneAreNamed() {
    String faults =
        "faults=[{ at: 3s, for: 5s, clock: { target: s1, drift: 1% } },"
            + " { at: 3500ms, for: 2s, slow: { target: s1, factor: 5x } }";
    String further = ", { at: 5500ms, for: 2s, slow: { target: s1, factor: 5x } }";

    assertThat(concise(QUICK_LOOP, faults + "]"))
        .contains("instead of 200/s during the fault at 3.5 s")
        .doesNotContain("the fault at 3 s", "no effect on clients");
    assertThat(concise(QUICK_LOOP, faults + further + "]"))
        .contains("the slow fault at 3.5 s and the slow fault at 5.5 s were active too");
  }

  /** The slow faults are fixed; the harmless ones begin and end before, with or after them. */
  @ParameterizedTest
  @CsvSource({
    "3s, 6s, 3s",
    "3s, 6s, 5s",
    "3050ms, 6s, 5s",
    "4s, 5s, 3s",
    "2s, 2s, 5s",
    "2950ms, 6050ms, 8s",
    "2s, 1s, 9s"
  })
  void aHarmlessFaultChangesNoCause(String at, String length, String secondSlowFault) {
    String faults =
        """
        faults=[{ at: %s, for: %s, clock: { target: s1, drift: 1%% } },
          { at: 3s, for: 6s, slow: { target: s1, factor: 3x } },
          { at: %s, for: 1s, slow: { target: s1, factor: 8x } }]
        """
            .formatted(at, length, secondSlowFault);

    assertThat(concise(QUICK_LOOP, faults))
        .containsPattern("3–9 s slow s1 throughput was|/s during the fault at 3 s")
        .doesNotContain("the fault at 2", "the fault at 3.05", "the fault at 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3500ms", "3550ms"})
  void aSlowdownThatFollowsAnotherIsReported(String at) {
    String faults =
        "faults=[{ at: 3s, for: 500ms, slow: { target: s1, factor: 5x } },"
            + " { at: %s, for: 4s, slow: { target: s1, factor: 5x } }]".formatted(at);

    assertThat(concise(QUICK_LOOP, faults))
        .containsPattern("3.55?–7.55? s slow s1 throughput was 4\\d[.\\d]*/s instead of 200/s");
  }

  /** Together they at least halve the throughput. */
  @ParameterizedTest
  @CsvSource({"1.3x, 6x, 4", "1.2x, 2.3x, 4", "2.2x, 1.15x, 3"})
  void ofTwoSlowFaultsTheOneThatMattersIsNamed(String outer, String inner, int second) {
    String faults =
        """
        faults=[{ at: 3s, for: 6s, slow: { target: s1, factor: %s } },
          { at: 4s, for: 4.5s, slow: { target: s1, factor: %s } }]
        """
            .formatted(outer, inner);

    assertThat(concise(QUICK_LOOP, faults))
        .contains(
            "after the fault at %d s".formatted(second),
            "during the fault at %d s".formatted(second));
  }

  @Test
  void aMildFaultIsNotChargedWithASevereOneThatFollowsAtOnce() {
    String faults =
        "faults=[{ at: 3s, for: 5s, slow: { target: s1, factor: 2.2x } },"
            + " { at: 3050ms, for: 5s, network: { latency: 40ms } }]";

    assertThat(concise(QUICK_LOOP, faults)).contains("instead of 200/s during the fault at 3.05 s");
  }

  /** Requests then take 102 ms instead of 10 ms. */
  @Test
  void twoFaultsOfAlmostTheSamePeriodAreNamedTogether() {
    String faults =
        "faults=[{ at: 3s, for: 5s, slow: { target: s1, factor: 10x } },"
            + " { at: 3050ms, for: 5s, network: { latency: 12ms } }]";

    assertThat(concise(QUICK_LOOP, faults))
        .containsPattern(
            "throughput 19[.\\d]*/s instead of 200/s during the fault at 3(\\.05)? s"
                + " \\(while the (slow|network) fault at 3(\\.05)? s was active too");
  }

  @Test
  void manyHarmlessFaultsDoNotHideASlowOne() {
    String faults =
        """
        faults=[{ every: 1s, from: 1s, for: 100ms, clock: { target: c1, drift: 1% } },
          { at: 6s, for: 3.5s, clock: { target: s1, drift: 1% } },
          { at: 6.3s, for: 3s, slow: { target: s1, factor: 5x } }]
        """;

    assertThat(concise(QUICK_LOOP, faults))
        .contains("6.3–9.3 s slow s1", "instead of 200/s during the fault at 6.3 s")
        .doesNotContain("the fault at 6 s");
  }

  @ParameterizedTest
  @CsvSource({"3900ms, 3x", "3900ms, 30x", "4s, 3x", "4s, 30x", "4500ms, 3x", "4500ms, 30x"})
  void theLatencyIsThatOfTheSlowFaultAndNotOfAHarmlessOneThatOverlapsIt(String at, String factor) {
    String faults =
        "faults=[{ at: %s, for: 2s, clock: { target: s1, drift: 1%% } },"
            + " { at: 4s, for: 4s, slow: { target: s1, factor: %s } }]";

    assertThat(
            concise(
                "system.config.workers=100",
                "workload={ clients: 2, rate: 100/s, open: unlimited, work: 8ms, timeout: 5s }",
                faults.formatted(at, factor)))
        .containsPattern("latency p99 .* during, 10 ms after the fault at 4 s");
  }

  private String concise(String... settings) {
    return Shell.in(folder)
        .concise()
        .runText(SERVERS, List.of(), settings)
        .out()
        .replaceAll("\\s+", " ");
  }

  @Test
  void aClosedLoopWithQuickErrorsOverstatesAnOutage() {
    assertThat(text(SERVERS, CLOSED_LOOP, "faults=[{ at: 4s, for: 2s, kill: { target: s1 } }]"))
        .contains("overstates")
        .doesNotContain("understates");
  }

  @Test
  void regionsAreListedOnlyWithTheFiguresInWhichTheyDiffer() {
    String cut = "faults=[{ at: 4s, for: 3s, partition: [east, west] }]";

    assertThat(text(REGIONS)).containsPattern("regions west: p50 9\\d[.\\d]* ms · east: p50 1\\d");
    assertThat(text(REGIONS, cut))
        .containsPattern("regions west: [78]\\d[.\\d]* % ok, p50 9.* · east: 100 % ok, p50 1");
    assertThat(text(REGIONS, "network.matrix={ east: { west: 2ms } }")).doesNotContain("regions");
  }

  @Test
  void thePhasesNameARegionWhoseRiseIsBelowTheLatencyOfAnother() {
    assertThat(
            text(
                REGIONS,
                "network.regions={ east: [s1, c1], west: [c2, c3] }",
                "faults=[{ at: 4s, for: 4s, network: { from: s1, to: c1, latency: 30ms } }]"))
        .containsPattern("p50 for clients in east: 1\\d[.\\d]* ms before, 4\\d[.\\d]* ms during");
  }

  @Test
  void aSmallRiseInOneRegionDoesNotHideALargeOneOfTheTail() {
    assertThat(
            text(
                REGIONS,
                "network.regions={ east: [s1, c1], west: [c2, c3, c4] }",
                "workload={ clients: 4, rate: 200/s, work: 10ms, timeout: 5s }",
                "faults=[{ at: 4s, for: 4s, network: { from: s1, to: c1, latency: 30ms } },"
                    + " { at: 4s, for: 4s, network: { from: s1, to: c2, latency: 900ms } }]"))
        .containsPattern("phases p99 .* before, 9\\d\\d ms during");
  }

  @Test
  void aRiseIsShownAlthoughTheBaselineLacksTheTransferThatLoweredTheLatency() {
    assertThat(text(PLACED_LEADER))
        .containsPattern("phases p50 24[.\\d]* ms before, 84[.\\d]* ms during, 24[.\\d]* ms after");
  }

  @Test
  void aRiseOfTheTailIsShownWithThatOfTheMedian() {
    assertThat(
            text(
                SERVERS,
                "workload={ clients: 2, rate: 100/s, open: unlimited, work: 20ms }",
                "faults=[{ at: 4s, for: 4s, slow: { target: s1, factor: 5x } }]"))
        .containsPattern("phases p99 .*; p50 rose from 2\\d[.\\d]* ms to 10\\d ms");
  }

  @Test
  void aRecoveryWithoutOperationsIsARange() {
    assertThat(
            text(
                SERVERS,
                "duration=40s",
                "workload={ clients: 1, rate: 2/s, arrivals: { bursts: { on: 1s, off: 9s } }, work: 1ms }",
                "faults=[{ at: 20s, for: 9s, kill: { target: s1 } }]"))
        .containsPattern(" 0\\.\\d+–10\\.\\d+ s ");
  }

  @Test
  void aCoarseResolutionIsMentionedBesideAnOutage() {
    assertThat(
            text(
                SERVERS,
                "duration=100s",
                "workload.rate=0.25/s",
                "faults=[{ at: 19s, for: 40s, kill: { target: s1 } }]"))
        .containsPattern("outage 20–60.* other outages of up to 4 s are not measurable");
  }

  @Test
  void aResetConnectionIsNotCalledATimeout() {
    assertThat(
            text(
                SERVERS,
                "workload.work=200ms",
                "faults=[{ at: 4s, for: 2s, kill: { target: s1 } }]"))
        .contains("with an unknown outcome: connection reset")
        .doesNotContain("timed out after");
  }

  @Test
  void anOrderThatTimedOutSaysSoOnce() {
    String saga =
        """
        duration: 8s
        system:
          protocol: saga
          nodes: 2
          config: { services: [payment], steps: [{ do: charge, undo: refund, at: payment }] }
        workload: { service: orders, clients: 1, rate: 10/s, open: unlimited, timeout: 20s }
        faults: [{ at: 1s, for: 6s, crash: { target: payment } }]
        """;

    assertThat(text(saga)).containsPattern("losses \\d+ timed out at charge");
    assertThat(text(saga, "measure.from=500ms")).doesNotContain("those of the warm-up");
    assertThat(text(saga, "measure.from=1500ms")).contains("without those of the warm-up");
  }

  @Test
  void aWideImpactTableKeepsTheNameOfItsFault() {
    String table =
        out(
            """
            duration: 12s
            system: { protocol: primary-backup, nodes: 6, config: { groups: 2, failureTimeout: 2s } }
            workload: { clients: 2, rate: 50/s, open: unlimited, keys: { count: 1000 } }
            slo: { availability: 99.9% }
            faults: [{ at: 4s, crash: { target: n1 } }]
            """);
    table = table.substring(table.indexOf("  impact"), table.indexOf("  error budget"));

    assertThat(table).contains("crash n1").doesNotContain("…");
    assertThat(table.lines()).allMatch(line -> line.length() <= 96);
  }

  @Test
  void aSaturatedServerMentionsClientsOnlyIfTheyFellBehind() {
    String overload = "system.config={ workers: 1, queue: 2 }";

    assertThat(text(SERVERS, overload, "workload.rate=100/s"))
        .contains("at or above its capacity")
        .doesNotContain("workload.clients");
    assertThat(text(SERVERS, overload, "workload.rate=100/s", "workload.open=1"))
        .contains("raising workload.clients would not help");
  }
}
