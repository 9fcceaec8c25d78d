package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.terminal.RunSummaryFormatter;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.reports.DominantDip;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.story.Story;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class ServiceLevelPageTest {
  /** One of three clients is cut off from 4 s to 12 s. */
  private static final String CUT_OFF =
      """
      duration: 16s
      system: { protocol: raft, nodes: 3 }
      network: { regions: { east: [n1, n2, n3, c1, c2], west: [c3] } }
      workload: { service: kv, clients: 3, rate: 30/s, open: unlimited, timeout: %s }
      faults: [{ at: 4s, for: 8s, partition: [[c3], [n1, n2, n3, c1, c2]] }]
      """;

  private static final String OVERLOADED =
      """
      duration: 5s
      measure: { from: 1s }
      system: { protocol: balancer, nodes: 1, config: { queue: 5 } }
      workload: { clients: 2, rate: 150/s, work: 10ms }
      """;

  /** The coordinator is paused for less than the timeout. */
  private static final String PAUSED =
      """
      duration: 8s
      system: { protocol: two-phase-commit, nodes: 3 }
      workload: { service: txn, clients: 2, rate: 30/s, open: unlimited, timeout: 10s, keys: { count: 2000 } }
      faults: [{ at: 2s, for: 2s, pause: { target: n1 } }]
      """;

  private static final String WAITING = CUT_OFF.formatted("20s");
  private static final String TIMING_OUT = CUT_OFF.formatted("500ms");

  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void aPartialOutageWithoutLossesHasALaneAndSlowSuccesses(String history) {
    JsonNode run = page(WAITING + "history: " + history);

    assertThat(run.get("headline").asString()).contains("100 %, with a partial outage of ");
    assertThat(run.at("/serviceLevels/lanes")).hasSize(1);
    JsonNode lane = run.at("/serviceLevels/lanes/0");
    assertThat(lane.get("name").asString()).matches("clients in west \\(3\\d % of the load\\)");
    assertThat(lane.at("/outages/0/from").asLong()).isBetween(3_900_000L, 4_500_000L);
    assertThat(lane.at("/outages/0/to").asLong()).isBetween(12_000_000L, 12_500_000L);
    assertThat(details(run, "Latency objective").getFirst()).startsWith("100 ms, the default");
    assertThat(run.at("/faults/0/impact/lines/0").asString()).containsPattern(", \\d+ slow");
    assertThat(slow(run, 1, 3)).isZero();
    assertThat(slow(run, 4, 12)).isBetween(55L, 105L);
    assertThat(slow(run, 13, 16)).isZero();
  }

  @Test
  void aFaultHasItsPhasesByRegionAndItsUseOfTheErrorBudget() {
    JsonNode run = page(TIMING_OUT + "slo: { availability: 99.9%, latency: 400ms }");
    JsonNode impact = run.at("/faults/0/impact");

    assertThat(impact.get("phases"))
        .extracting(table -> table.get("clients").asString())
        .containsExactly("all clients", "clients in east", "clients in west");
    assertThat(impact.at("/phases/1/rows"))
        .extracting(row -> row.get("phase").asString() + " " + row.get("availability").asString())
        .containsExactly("before 100 %", "during 100 %", "after 100 %");
    assertThat(impact.at("/phases/2/rows/1/throughput").asString()).isEqualTo("0/s");
    assertThat(impact.at("/lines/0").asString())
        .containsPattern("s of outage for 3\\d % of the load");
    assertThat(impact.at("/lines/1").asString())
        .matches("used 0\\.\\d+ % of the error budget, and fits into it [\\d ]+ times");
    assertThat(details(run, "Latency objective")).containsExactly("400 ms, from slo.latency");
    assertThat(details(run, "Losses")).singleElement().asString().matches("\\d+ timed out");
    assertThat(details(run, "Error budget").getFirst()).endsWith("in 30 days at 99.9 %");
  }

  @ParameterizedTest
  @ValueSource(strings = {"full", "summary"})
  void aMissedAvailabilityGateIsExplainedByThePartialOutage(String history) {
    Story story =
        Told.text(TIMING_OUT + "checks: [{ availability: { atLeast: 99% } }]\nhistory: " + history)
            .story();

    assertThat(story.headline() + story.steps())
        .contains("no operation succeeded for clients in west from")
        .doesNotContain("no client");
  }

  @Test
  void kafkasFailedSendsAreNotCalledLost() {
    JsonNode run =
        page(
            """
            duration: 6s
            system: { protocol: kafka, nodes: { brokers: 3, controllers: 1, consumers: 0 } }
            workload: { clients: 1, rate: 10/s, timeout: 1s }
            faults: [{ at: 2s, for: 2s, pause: { target: brokers } }]
            """);

    assertThat(row(run, "summary", "Operations"))
        .anyMatch(each -> each.matches("[1-9]\\d* unserved"));
    assertThat(run.at("/measurements/lostOperations").asString()).isEqualTo("unserved");
    assertThat(run.toString()).contains("sends that time out may be written later");
  }

  @Test
  void theFirstScreenNamesATotalOutageBesideAWorsePartialOne() {
    JsonNode run =
        page(
            TIMING_OUT.replace(
                "faults: [", "faults: [{ at: 7s, for: 1s, pause: { target: [n1, n2, n3] } }, "));

    assertThat(row(run, "summary", "Outages"))
        .satisfiesExactly(
            worst -> assertThat(worst).contains("for clients in west"),
            total -> assertThat(total).startsWith("no operation succeeded from "));
    assertThat(run.at("/faults/0/impact/lines/0").asString())
        .contains("outage for 33 % of the load");
  }

  @Test
  void anOutageOfSeveralPartsHasTheSameShareInTheLineOfItsFault() {
    JsonNode run =
        page(
            """
            duration: 12s
            system: { protocol: two-phase-commit, nodes: 5 }
            workload: { service: txn, clients: 4, rate: 40/s, open: unlimited, keys: { count: 2000 } }
            faults: [{ at: 3s, for: 6s, crash: { target: n3 } }]
            """);
    String share = row(run, "summary", "Outages").getFirst().replaceAll(".*\\((.*)\\)", "$1");

    assertThat(run.at("/faults/0/impact/lines/0").asString()).contains("outage for " + share);
  }

  @Test
  void operationsThatAreLostForBeingOpenAtTheEndAreExplained() {
    JsonNode run = page(WAITING.replace("for: 8s, ", ""));

    assertThat(row(run, "summary", "Open at the end"))
        .isEqualTo(details(run, "Open at the end"))
        .singleElement()
        .asString()
        .matches("\\d+ had waited longer than normal when the load ended; .* count as lost.*");
  }

  @Test
  void aCampaignsSafetyViolationHasNoServiceLevels() {
    Told told = Told.library("raft/flaw-r04-forgotten-vote");
    JsonNode run = JsonMapper.shared().readTree(PackedRun.ofFinding(told.page(), 1).json());

    assertThat(run.get("serviceLevels").isNull()).isTrue();
    assertThat(run.at("/summary/text").asString()).isEmpty();
    assertThat(run.get("faults")).isNotEmpty().allMatch(fault -> fault.get("impact").isNull());
    assertThat(run.at("/load/success/good")).isEqualTo(run.at("/load/success/succeeded"));
  }

  @Test
  void thePageHasEveryRowOfTheTerminalSummary() {
    Told told = Told.text(OVERLOADED);
    JsonNode summary = page(told).get("summary");
    List<String> printed =
        RunSummaryFormatter.of(told.run(), new TerminalStyle(false, true))
            .lines()
            .map(String::strip)
            .dropWhile(line -> !line.isEmpty())
            .skip(1)
            .toList();

    assertThat(summary.get("text").asString().lines().map(String::strip))
        .containsExactlyElementsOf(printed);
    assertThat(summary.get("highlights"))
        .extracting(row -> row.get("name").asString())
        .contains("warm-up");
    assertThat(page(told).get("diagnostics").findValuesAsString("id")).contains("load/saturated");
  }

  @Test
  void aTotalOutageWithoutLossesIsInTheHeadlineWithItsSlowOperations() {
    JsonNode run = page(PAUSED);

    assertThat(run.get("headline").asString())
        .matches(".*100 %, with an outage of [\\d.]+ s and \\d+ slow operations");
    assertThat(row(run, "summary", "Outages").getFirst()).endsWith("waited, and succeeded late");
  }

  @Test
  void theFirstScreenHasTheThroughputAndAMissedObjective() {
    JsonNode run = page(OVERLOADED + "slo: { availability: 99.9% }");

    assertThat(row(run, "summary", "Operations").getLast()).matches("throughput (99|10\\d).*/s");
    assertThat(row(run, "summary", "Availability").getFirst()).endsWith("(SLO 99.9 %)");
  }

  @Test
  void aFailoverSaysThatItLostNoWrite() {
    JsonNode run =
        page(
            """
            duration: 10s
            system: { protocol: primary-backup }
            workload: { service: kv, clients: 2, rate: 20/s, open: unlimited }
            faults: [{ at: 3s, crash: { target: n1 } }]
            """);

    assertThat(run.at("/faults/0/impact/lines/0").asString())
        .contains(", 0 acknowledged writes lost");
  }

  @Test
  void anErrorRateIsInTheHeadlineWithItsPeriod() {
    Told told = Told.library("balancer/ejection-cascade");

    assertThat(told.story().headline()).matches(".*; 7\\d[.\\d]* % lost from [78][.\\d]* s on");
  }

  @Test
  void lossesThatAreSpreadOverTheRunOrBelongToAnOutageAreNoDip() {
    assertThat(DominantDip.describe(Told.text(OVERLOADED).run().result())).isEmpty();
    assertThat(DominantDip.describe(Told.text(TIMING_OUT).run().result())).isEmpty();
  }

  @Test
  void aFaultThatHasPartOfAnOutageNamesItsWholeLength() {
    JsonNode run =
        page(
            PAUSED.replace(
                "faults: [", "faults: [{ at: 3s, for: 1500ms, pause: { target: all } }, "));

    assertThat(run.at("/faults/1/impact/lines/0").asString())
        .containsPattern(" of the 2[.\\d]* s outage");
  }

  @Test
  void aPassedLivenessCheckIsAboutTheTimeAfterTheFaults() {
    assertThat(page(PAUSED).get("checks"))
        .filteredOn(check -> check.get("name").asString().equals("liveness"))
        .extracting(check -> check.get("why").asString())
        .containsExactly("the system made progress once the faults had been removed");
  }

  @Test
  void aSingleLossIsNoErrorRate() {
    JsonNode run =
        page(
            """
            duration: 10s
            system: { protocol: balancer, nodes: 3, config: { workers: 20 } }
            workload: { clients: 2, rate: 100/s, work: 20ms, timeout: 1s }
            faults: [{ at: 5s, for: 10ms, kill: { target: s1 } }]
            """);

    assertThat(run.toString())
        .containsPattern("availability was 99\\.\\d+ %")
        .doesNotContain("% lost in");
  }

  @Test
  void aPassedLivenessCheckMentionsNoFaults() {
    JsonNode run = page(PAUSED.replaceAll("faults:.*", ""));

    assertThat(run.get("checks"))
        .filteredOn(check -> check.get("name").asString().equals("liveness"))
        .extracting(check -> check.get("why").asString())
        .containsExactly("the system was making progress at the end of the run");
  }

  /** A protocol can have a figure of its own for the messages of the whole run. */
  @Test
  void theCountOfMessagesNamesItsPhase() {
    assertThat(row(page(OVERLOADED), "summary", "Messages"))
        .singleElement()
        .asString()
        .matches("[1-9][\\d ]* in the fault phase");
  }

  private static JsonNode page(Told told) {
    return JsonMapper.shared().readTree(PackedRun.of(told.page(), 1).json());
  }

  private static JsonNode page(String scenario) {
    return page(Told.text(scenario));
  }

  private static List<String> details(JsonNode run, String name) {
    return row(run, "details", name);
  }

  private static List<String> row(JsonNode run, String section, String name) {
    return run.at("/serviceLevels/" + section)
        .valueStream()
        .filter(row -> row.get("name").asString().equals(name))
        .flatMap(row -> row.get("items").valueStream())
        .map(JsonNode::asString)
        .toList();
  }

  /** Counts the slow successes of the windows that start between two seconds. */
  private static long slow(JsonNode run, int from, int to) {
    JsonNode success = run.at("/load/success");
    long slow = 0;
    for (int window = 0; window < success.get("good").size(); window++) {
      double start = window * success.get("window").asDouble() / 1e6;
      if (start >= from && start < to) {
        slow +=
            success.get("succeeded").get(window).asLong()
                - success.get("good").get(window).asLong();
      }
    }
    return slow;
  }
}
