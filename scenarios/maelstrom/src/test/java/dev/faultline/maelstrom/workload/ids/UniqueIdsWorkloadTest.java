package dev.faultline.maelstrom.workload.ids;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UniqueIdsWorkloadTest {
  private static final String IDS = "workload: { service: unique-ids }\n";

  private static FakeCluster counting(boolean includesNode) {
    return new FakeCluster(node -> {
      AtomicLong sequence = new AtomicLong();
      node.answer(
          "generate",
          in ->
              Json.body("generate_ok")
                  .put("id", (includesNode ? node.id() : "id") + "-" + sequence.getAndIncrement()));
    });
  }

  private static double figure(RunResult result, String name) {
    return result.measurements().value(name).orElseThrow().amount();
  }

  @Test
  void passesIdsThatIncludeTheirNode() {
    RunResult result = counting(true).run(IDS);

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(figure(result, "acknowledgedCount")).isEqualTo(result.history().size());
  }

  @Test
  void reportsTheFirstDuplicateAndCountsEachIdOnce() {
    RunResult result =
        counting(false)
            .run(
                IDS
                    + """
                    operations:
                      - { at: 1s, client: c1, generate: {} }
                      - { at: 2s, client: c1, generate: {} }
                      - { at: 3s, client: c2, generate: {} }
                      - { at: 4s, client: c2, generate: {} }
                      - { at: 5s, client: c3, generate: {} }
                    """);

    Violation violation = result.violations().getFirst();
    assertThat(violation.message())
        .isEqualTo(
            "the id \"id-0\" was returned by n0 at 1.000 s, and again by n1 at 3.000 s; 1 more id was duplicated");
    assertThat(violation.operations())
        .containsExactly(result.history().get(0), result.history().get(2));
    assertThat(figure(result, "attemptedCount")).isEqualTo(5);
    assertThat(figure(result, "duplicatedCount")).isEqualTo(2);
  }

  @Test
  void reportsANodeThatRepeatsItsOwnId() {
    RunResult result =
        new FakeCluster(node ->
            node.answer("generate", in -> Json.body("generate_ok").put("id", node.id())))
            .run(IDS);

    assertThat(result.violations())
        .extracting(Violation::check)
        .containsExactly("unique-ids/no-duplicates");
  }

  @Test
  void aRequestThatWasNeverSentIsNoAttempt() {
    Operation queued =
        new Operation(
                0,
                NodeId.of("c1"),
                0,
                new UniqueIdsWorkload.Generate(),
                new Outcome.Unknown<>(),
                1,
                1,
                2)
            .asUnsent(UnsentReason.WAITED_TOO_LONG);

    assertThat(IdAnalysis.of(List.of(queued)).attempted()).isZero();
  }

  @Test
  void isUndecidedIfNoIdIsReturned() {
    RunResult result = new FakeCluster(node -> node.on("generate", in -> {})).run(IDS);

    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(figure(result, "attemptedCount")).isPositive();
    assertThat(figure(result, "acknowledgedCount")).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{"a":1,"b":2}]      | [{"b":2, "a":1}]     | true
          1.50                 | 15e-1                | true
          "a"                  | "\\u0061"            | true
          0.0                  | -0.0                 | true
          null                 | null                 | true
          1                    | 1.0                  | false
          1                    | "1"                  | false
          [1,2]                | [2,1]                | false
          18446744073709551616 | 18446744073709551617 | false
          """)
  void comparesIdsAsValues(String one, String other, boolean areEqual) {
    NodeId node = NodeId.of("n0");

    assertThat(
            GeneratedId.of(node, Json.parse(one)).equals(GeneratedId.of(node, Json.parse(other))))
        .isEqualTo(areEqual);
  }
}
