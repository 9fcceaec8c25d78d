package dev.faultline.maelstrom.workload.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.RunDiagnosticFinder;
import dev.faultline.maelstrom.message.ErrorCode;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.maelstrom.testing.FakeNode;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

@Tag("system")
class TxnWorkloadTest {
  private static final String AS_JEPSEN = "system.config.jepsenCompatible=true";
  private static final FakeCluster UNREPLICATED = new FakeCluster(TxnWorkloadTest::unreplicated);

  /** Executes each transaction on the node's own state. */
  private static void unreplicated(FakeNode node) {
    Map<JsonNode, JsonNode> state = new HashMap<>();
    node.answer(
        "txn",
        in -> {
          JsonNode txn = in.get("txn").deepCopy();
          for (JsonNode step : txn) {
            JsonNode key = step.get(1);
            switch (step.get(0).asString()) {
              case "r" -> ((ArrayNode) step).set(2, state.get(key));
              case "w" -> state.put(key, step.get(2));
              default -> {
                ArrayNode list = (ArrayNode) state.getOrDefault(key, Json.array()).deepCopy();
                state.put(key, list.add(step.get(2)));
              }
            }
          }
          return Json.body("txn_ok").set("txn", txn);
        });
  }

  private static String load(String workload) {
    return "workload: { service: " + workload + " }\npacing: { rate: 50/s }\n";
  }

  /**
   * Runs register transactions one after another, on a node that gives the stated replies.
   *
   * @param history transactions such as {@code r 1=5, w 1 6}, separated by semicolons; one that
   *     ends in {@code !} aborts
   */
  private static RunResult replay(String history, String model, String... overrides) {
    List<String> txns = List.of(history.split("; ", -1));
    StringBuilder yaml = new StringBuilder("workload: { service: txn-rw-register }\n");
    yaml.append("checks: [%s]\noperations:\n".formatted(model));
    for (int i = 0; i < txns.size(); i++) {
      String steps = txns.get(i).replaceAll("=\\w+|!", "");
      yaml.append("  - { at: %ds, client: c1, txn: { steps: [%s] } }\n".formatted(i + 1, steps));
    }
    return new FakeCluster(
            node -> {
              var replies = txns.iterator();
              node.answer(
                  "txn",
                  in -> {
                    String txn = replies.next();
                    String json = txn.replaceAll("(\\w) (\\d+)[ =](\\w+)", "[\"$1\", $2, $3]");
                    return txn.endsWith("!")
                        ? ErrorCode.TXN_CONFLICT.body("aborted")
                        : Json.body("txn_ok").set("txn", Json.parse("[" + json + "]"));
                  });
            })
        .run(yaml.toString(), overrides);
  }

  @ParameterizedTest
  @ValueSource(strings = {"txn-list-append", "txn-rw-register"})
  void oneNodeIsStrictlySerializable(String workload) {
    RunResult result =
        UNREPLICATED.run(
            load(workload),
            "system.nodes=1",
            "workload.clients=3",
            "system.config.exhaustive=true");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.checks()).extracting(CheckResult::name).contains("strict-serializable");
  }

  @ParameterizedTest
  @ValueSource(strings = {"txn-list-append", "txn-rw-register"})
  void nodesThatDoNotReplicateAreNot(String workload) {
    assertThat(UNREPLICATED.run(load(workload)).violations())
        .singleElement()
        .satisfies(violation -> {
          assertThat(violation.check()).isEqualTo("strict-serializable");
          assertThat(violation.operations()).isNotEmpty();
        });
  }

  @Test
  void registersThatAreNotReplicatedAreReadCommitted() {
    assertThat(UNREPLICATED.run(load("txn-rw-register") + "checks: [read-committed]").verdict())
        .isEqualTo(Verdict.PASS);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          write cycle        | r 1=2, w 1 1, w 2 1; r 2=1, w 2 2, w 1 2 | VIOLATION | VIOLATION
          cyclic versions    | r 1=2, w 1 1; r 1=1, w 1 2               | VIOLATION | VIOLATION
          aborted read       | w 1 1!; r 1=1, r 2=null; w 2 1           | PASS      | VIOLATION
          intermediate read  | w 1 1, w 1 2; r 1=1, r 2=null; w 2 1     | PASS      | VIOLATION
          circular flow      | w 1 1, r 2=1; w 2 1, r 1=1               | PASS      | VIOLATION
          lost update        | r 1=null, w 1 1; r 1=null, w 1 2         | PASS      | PASS
          missed own write   | w 1 1, r 1=null; r 1=1                   | PASS      | PASS
          value from nowhere | r 1=0, w 1 1; r 1=1                      | PASS      | PASS
          """)
  void weakLevelsHaveEllesVerdictOnRequest(
      String anomaly, String history, Verdict uncommitted, Verdict committed) {
    assertThat(replay(history, "read-uncommitted", AS_JEPSEN).verdict()).isEqualTo(uncommitted);
    assertThat(replay(history, "read-committed", AS_JEPSEN).verdict()).isEqualTo(committed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"w 1 1, r 1=null; r 1=1", "r 1=0, w 1 1; r 1=1"})
  void whatElleMissesIsAViolationUnlessItsVerdictIsWanted(String history) {
    assertThat(replay(history, "read-committed").verdict()).isEqualTo(Verdict.VIOLATION);
    assertThat(replay(history, "read-committed", AS_JEPSEN).checks())
        .anySatisfy(check ->
            assertThat(check.warnings())
                .singleElement()
                .asString()
                .contains("check finds a violation"));
    assertThat(replay(history, "read-committed", "system.config.exhaustive=true").verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aFailureShrinksToAFewStepsThatAFileReproduces() {
    Scenario found = UNREPLICATED.load(load("txn-list-append"), "duration=2s");

    ShrinkResult minimal =
        new Shrinker(UNREPLICATED.protocols(), "test", ShrinkLimits.USUAL.withRuns(200))
            .shrink(found)
            .orElseThrow();

    assertThat(minimal.scenario().operations())
        .flatMap(each -> ((ListAppendWorkload.Txn) each.operation()).steps())
        .hasSizeLessThanOrEqualTo(4);
    String file = new ScenarioWriter(UNREPLICATED.protocols()).printBriefly(minimal.scenario());
    assertThat(UNREPLICATED.run(file).violations())
        .extracting(Violation::message)
        .containsExactly(minimal.violation().message());
  }

  @Test
  void refusesAnotherDistributionOfKeys() {
    assertThatThrownBy(
            () -> UNREPLICATED.load(load("txn-list-append"), "workload.keys.distribution=zipf"))
        .hasMessageContaining("keys.distribution does not apply to this workload");
  }

  @Test
  void aReplyMustRepeatTheRequest() {
    RunResult result =
        new FakeCluster(
                node -> node.answer("txn", in -> Json.body("txn_ok").set("txn", Json.array())))
            .run(load("txn-list-append"));

    assertThat(result.violations())
        .extracting(Violation::check)
        .containsExactly("maelstrom/reply-format");
  }

  @Test
  void drawsKeysAndValuesAsElleDoes() {
    List<List<TxnStep>> txns =
        UNREPLICATED
            .run(
                load("txn-rw-register"),
                "system.nodes=1",
                "workload.keys.count=3",
                "system.config.maxTxnLength=6",
                "system.config.maxWritesPerKey=200")
            .history()
            .stream()
            .map(operation -> ((RwRegisterWorkload.Txn) operation.operation()).steps())
            .toList();
    List<TxnStep> steps = txns.stream().flatMap(List::stream).toList();
    Map<Long, List<Long>> written =
        steps.stream()
            .filter(step -> !step.isRead())
            .collect(
                Collectors.groupingBy(
                    TxnStep::key,
                    Collectors.mapping(step -> step.value().orElseThrow(), Collectors.toList())));

    assertThat(txns.stream().map(List::size).distinct())
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6);
    assertThat(written.get(2L)).isEqualTo(LongStream.rangeClosed(1, 200).boxed().toList());
    assertThat(written.get(3L)).startsWith(1L, 2L);
    assertThat(steps.stream().filter(TxnStep::isRead).count() / (double) steps.size())
        .isCloseTo(0.5, within(0.05));
    assertThat(steps.stream().filter(step -> step.key() == 0).count() / (double) steps.size())
        .isCloseTo(1.0 / 7, within(0.03));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "w 1 2 | expected 'r' or 'append' in this workload",
        "r x | expected a step such as",
        "'' | expected at least one step"
      })
  void refusesStepsThatTheWorkloadDoesNotHave(String steps, String message) {
    String yaml =
        "workload: { service: txn-list-append }\n"
            + "operations: [{ at: 1s, client: c1, txn: { steps: [%s] } }]".formatted(steps);

    assertThatThrownBy(() -> UNREPLICATED.load(yaml)).hasMessageContaining(message);
  }

  @Test
  void aViolationThatElleMissesIsAWarningOfTheRun() {
    FakeCluster readsZero =
        new FakeCluster(node ->
            node.answer(
                "txn",
                in -> {
                  JsonNode txn = in.get("txn").deepCopy();
                  for (JsonNode step : txn) {
                    if (step.get(0).asString().equals("r")) {
                      ((ArrayNode) step).set(2, 0);
                    }
                  }
                  return Json.body("txn_ok").set("txn", txn);
                }));

    assertThat(weakPasses(readsZero))
        .singleElement()
        .asString()
        .contains("read-committed held", "finds a violation: garbage-read")
        .doesNotContain("Seen and allowed");
    assertThat(weakPasses(UNREPLICATED)).isEmpty();
  }

  private static List<Diagnostic> weakPasses(FakeCluster cluster) {
    Scenario scenario =
        cluster.load("workload: { service: txn-rw-register }\nchecks: [read-committed]", AS_JEPSEN);
    RunResult result = cluster.run(scenario);
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    return RunDiagnosticFinder.withoutSecondRun(
            new CompletedRun(scenario, result, List.of(), false, 0))
        .stream()
        .filter(CommonDiagnostics.WEAK_EVIDENCE::matches)
        .toList();
  }
}
