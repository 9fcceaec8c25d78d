package dev.faultline.reports.anomaly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Dependency;
import dev.faultline.check.Finding.Relation;
import dev.faultline.check.Finding.Witness;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.reports.anomaly.AnomalyView.Edge;
import dev.faultline.reports.anomaly.AnomalyView.Vertex;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AnomalyPresenterTest {
  private static final Outcome<String> OK = new Outcome.Ok<>("");

  private record Request() {}

  @Test
  void aLongCycleStaysClosedAndKeepsItsRareEdge() {
    List<Dependency> cycle =
        IntStream.range(0, 1000)
            .mapToObj(i -> edge(i, (i + 1) % 1000, i == 500 ? Relation.RW : Relation.WW))
            .toList();

    AnomalyView view = view("", witnesses(1000), cycle);

    assertThat(view.edges()).hasSize(12).allMatch(edge -> edge.to() == (edge.from() + 1) % 12);
    assertThat(view.edges())
        .extracting(Edge::sentence)
        .endsWith(
            "T9 precedes T500, through a path of 491 edges (ww).",
            "T500 precedes T501, because of k77.",
            "T501 precedes T0, through a path of 499 edges (ww).");
    assertThat(view.conclusion()).isEqualTo("So T0 would have to precede itself.");
    assertThat(view.omission()).startsWith("12 of 1 000 operations");
  }

  @Test
  void aPathIsNotCalledACycle() {
    AnomalyView view = view("", witnesses(2), List.of(edge(0, 1, Relation.WR)));

    assertThat(view.edges()).hasSize(1);
    assertThat(view.conclusion()).isEmpty();
  }

  @Test
  void aCycleAmongOtherEdgesIsPointedOut() {
    List<Dependency> edges =
        List.of(edge(0, 1, Relation.WW), edge(1, 2, Relation.PROCESS), edge(2, 1, Relation.RW));

    assertThat(view("", witnesses(3), edges).conclusion()).startsWith("So T1 ");
  }

  @Test
  void theOperationsThatTheSummaryNamesAreShown() {
    assertThat(view("T70 is stale.", witnesses(99), List.of()).operations())
        .extracting(Vertex::label)
        .hasSize(12)
        .contains("T70");
  }

  @Test
  void aLongTransactionKeepsTheStepOfItsEdgeAndTheEndsOfItsValue() {
    List<String> steps =
        IntStream.range(0, 100)
            .mapToObj(i -> "read k" + i + " = " + "😀".repeat(999) + "!")
            .toList();
    List<Witness> both = List.of(witness(0, OK, steps), witness(1, OK, List.of("a\nb")));

    List<Vertex> shown = view("", both, List.of(edge(0, 1, Relation.RW))).operations();

    assertThat(shown.getFirst().steps())
        .hasSize(9)
        .endsWith(
            "read k77 = " + "😀".repeat(39) + "…" + "😀".repeat(48) + "!", "(and 92 other steps)");
    assertThat(shown.getLast().steps()).containsExactly("a\\nb");
  }

  @Test
  void anOperationOfUnknownOutcomeOutlastsAllOthers() {
    List<Witness> both =
        List.of(witness(0, new Outcome.Unknown<>(), List.of()), witness(1, OK, List.of()));

    assertThat(view("", both, List.of()).operations())
        .extracting(Vertex::from, Vertex::to)
        .containsExactly(tuple(0, 3), tuple(1, 2));
  }

  private static AnomalyView view(String summary, List<Witness> witnesses, List<Dependency> edges) {
    Finding finding = new Finding("type", "Title", summary, 1, witnesses, edges);
    return new AnomalyPresenter(finding, OperationLocator.inRun()).view();
  }

  private static List<Witness> witnesses(int count) {
    return IntStream.range(0, count).mapToObj(i -> witness(i, OK, List.of())).toList();
  }

  private static Witness witness(long id, Outcome<?> outcome, List<String> steps) {
    Operation operation =
        new Operation(id, NodeId.of("c1"), id, new Request(), outcome, 0, 10 * id, 10 * id + 5);
    return new Witness("T" + id, operation, steps);
  }

  private static Dependency edge(int from, int to, Relation relation) {
    return new Dependency(from, to, relation, Optional.of("k77"), "of k77");
  }
}
