package dev.faultline.stories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.recording.StateChange;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.stateview.ShapeChange;
import dev.faultline.stateview.StateView;
import dev.faultline.stateview.TableShape;
import dev.faultline.stateview.Tone;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a view draws from facts must agree with the nodes' own views, which the debugger shows. */
@Tag("system")
class DrawnStateTest {
  private static final int SEEDS = Integer.getInteger("faultline.drawn.seeds", 5);
  private static final int EVENTS_PER_RUN = 40;

  /** The drawn state of one node, and the fields of its view. */
  private static final class NodeState {
    final NavigableMap<Long, Long> entries = new TreeMap<>();
    final Map<List<?>, String> cells = new HashMap<>();
    final Map<String, Object> view = new HashMap<>();
    long commit;
    long snapshot;

    void apply(ShapeChange change) {
      switch (change.kind()) {
        case ENTRY -> entries.put(change.position(), change.number());
        case TRUNCATE -> entries.tailMap(change.position(), false).clear();
        case COMMIT -> commit = change.position();
        case SNAPSHOT -> snapshot = change.position();
        case CELL -> cells.put(Arrays.asList(change.subject(), change.position()), change.text());
        case CLEAR -> cells.clear();
      }
    }

    long lastIndex() {
      return Math.max(snapshot, entries.isEmpty() ? 0 : entries.lastKey());
    }

    long count(long column, Predicate<String> text) {
      return cells.entrySet().stream()
          .filter(cell -> cell.getKey().getLast().equals(column) && text.test(cell.getValue()))
          .count();
    }

    long number(String field) {
      return ((Number) view.get(field)).longValue();
    }

    boolean runsWith(String field) {
      return view.containsKey(field)
          && !String.valueOf(view.get("role")).equals("HALTED")
          && !Boolean.TRUE.equals(view.get("halted"));
    }
  }

  /** Checks the running nodes that have a field, at seeded random events and after each restart. */
  private static void compare(String protocol, String field, Consumer<NodeState> check) {
    int compared = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      ExplanationInput run = Recorded.generated(protocol, seed);
      DrawnState drawn = DrawnState.of(run);
      assertThat(drawn.note()).isEmpty();
      Deque<ShapeChange> changes = new ArrayDeque<>(drawn.drawing().changes());
      Deque<StateChange> views = new ArrayDeque<>(run.recording().changes());
      SortedSet<Long> events =
          new TreeSet<>(
              new Random(seed).longs(EVENTS_PER_RUN, 1, run.recording().events()).boxed().toList());
      run.recording().starts().stream()
          .limit(EVENTS_PER_RUN)
          .forEach(start -> events.add(start.event()));
      Map<NodeId, NodeState> nodes = new TreeMap<>();
      for (long event : events) {
        while (!changes.isEmpty() && changes.getFirst().event() <= event) {
          ShapeChange change = changes.removeFirst();
          nodes.computeIfAbsent(change.node(), first -> new NodeState()).apply(change);
        }
        while (!views.isEmpty() && views.getFirst().event() <= event) {
          StateChange change = views.removeFirst();
          Map<String, Object> view =
              nodes.computeIfAbsent(change.node(), first -> new NodeState()).view;
          if (change.field().isEmpty()) {
            view.clear();
          } else {
            view.put(change.field(), change.value());
          }
        }
        for (Map.Entry<NodeId, NodeState> node : nodes.entrySet()) {
          if (node.getValue().runsWith(field)) {
            assertThat(node.getValue())
                .as("%s, seed %d, event %d", node.getKey(), seed, event)
                .satisfies(check);
            compared++;
          }
        }
      }
    }
    assertThat(compared).isGreaterThan(SEEDS * EVENTS_PER_RUN);
  }

  @Test
  void raftsLogsEndWhereTheServersSay() {
    compare(
        "raft",
        "commitIndex",
        node -> {
          assertThat(node.lastIndex()).isEqualTo(node.number("lastIndex"));
          assertThat(node.commit).isEqualTo(node.number("commitIndex"));
          if (node.lastIndex() > node.snapshot) {
            assertThat(node.entries.lastEntry().getValue()).isEqualTo(node.number("lastTerm"));
            assertThat(node.entries.tailMap(node.snapshot, false))
                .hasSize((int) (node.lastIndex() - node.snapshot));
          }
        });
  }

  @Test
  void multiPaxosHasItsChosenSlotsAndNoneThatItHasNotAccepted() {
    compare(
        "multi-paxos",
        "chosen",
        node -> {
          assertThat(node.commit).isEqualTo(node.number("chosen"));
          assertThat(node.lastIndex()).isBetween(node.commit, node.number("lastSlot"));
        });
  }

  @Test
  void aPaxosServerHasLearnedAsManyKeysAsAreDrawn() {
    compare(
        "paxos",
        "decisions",
        node ->
            assertThat(node.count(3, text -> !text.isEmpty())).isEqualTo(node.number("decisions")));
  }

  @Test
  void aParticipantIsInDoubtAboutEachTransactionThatIsDrawnSo() {
    // It is in doubt from its prepare record on, but votes only after the sync.
    compare(
        "two-phase-commit",
        "inDoubt",
        node ->
            assertThat(node.count(2, "in doubt"::equals))
                .isLessThanOrEqualTo(node.number("inDoubt")));
  }

  @Test
  void aCoordinatorsCrashMarksOnlyTheTransactionsThatItHadNotDecided() {
    ExplanationInput run = Recorded.library("two-phase-commit/coordinator-dies", "duration=3s");
    Map<Object, List<String>> decisions = new HashMap<>();
    for (ShapeChange change : DrawnState.of(run).drawing().changes()) {
      if (NodeId.of("n1").equals(change.node()) && change.position() == 2) {
        decisions.computeIfAbsent(change.subject(), first -> new ArrayList<>()).add(change.text());
      }
    }

    assertThat(decisions.values()).anyMatch(texts -> texts.contains("commit"));
    assertThat(decisions.values())
        .filteredOn(texts -> texts.contains("none announced before the crash"))
        .isNotEmpty()
        .allSatisfy(texts -> assertThat(texts).doesNotContain("commit", "abort"));
  }

  @Test
  void anEjectedServerStaysOutAlthoughItPassesItsHealthChecksAgain() {
    ExplanationInput run =
        Recorded.library(
            "balancer/outlier-ejection",
            "duration=5s",
            "system.config.health.check={ interval: 250ms, timeout: 100ms }",
            "system.config.health.outliers.baseEjectionTime=30s",
            "faults=[{ at: 2s, for: 1500ms, crash: { target: s1 } }]",
            "checks=[balancer]");

    assertThat(DrawnState.of(run).drawing().changes())
        .filteredOn(change -> NodeId.of("s1").equals(change.node()))
        .filteredOn(change -> run.recording().timeOf(change.event()) < run.result().duration())
        .extracting(ShapeChange::text)
        .containsExactly(
            "in rotation", "ejected (b1)", "unhealthy (b1); ejected (b1)", "ejected (b1)");
  }

  @Test
  void aViewThatThrowsCostsOnlyItsDrawing() {
    ExplanationInput run = Recorded.library("paxos/duelling");
    StateView.Provider broken =
        shapes -> {
          TableShape table = shapes.table("Keys", "value");
          return (fact, node) -> table.set(node, "valeu", "", Tone.NEUTRAL);
        };

    DrawnState drawn =
        DrawnState.of(
            new ExplanationInput(
                run.result(),
                run.recording(),
                run.system(),
                run.rules(),
                run.service(),
                false,
                run.workloadClients(),
                Optional.of(broken)));

    assertThat(drawn.drawing().shapes()).isEmpty();
    assertThat(drawn.failure().orElseThrow())
        .contains("'Keys' has no 'valeu', only [value] at DrawnStateTest.java:");
  }

  @Test
  void aLongRunWithoutHistoryDrawsOnlyFromFactsThatItKeptAll() {
    ExplanationInput balancer = Recorded.library("balancer/health-checks", "duration=60s");
    ExplanationInput raft =
        Recorded.library(
            "raft/calm",
            "history=summary",
            "checks=[raft]",
            "skipChecks=[linearizable]",
            "duration=60s");

    assertThat(balancer.recording().forgotten()).isPositive();
    assertThat(DrawnState.of(balancer).drawing().changes())
        .extracting(ShapeChange::text)
        .containsSubsequence("in rotation", "unhealthy (b1)", "in rotation");
    assertThat(DrawnState.of(raft).drawing().shapes()).isEmpty();
    assertThat(DrawnState.of(raft).note().orElseThrow()).contains("early events were not kept");
    assertThat(DrawnState.of(raft).failure()).isEmpty();
  }
}
