package dev.faultline.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.explore.search.SearchLimits;
import dev.faultline.explore.search.SearchListener;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.explore.search.SearchResult.End;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts, limits and threads, on a protocol whose states can be counted by hand. */
class LimitsTest {
  private static final SearchLimits NONE = SearchCase.LIMITS;

  /**
   * Each node has some timers, which fire once and in any order. Its phase is the set of those that
   * have.
   */
  private static ToyProtocol timers(int count) {
    return ToyProtocol.of(context ->
        new ToyNode(context) {
          @Override
          public void start() {
            IntStream.range(0, count)
                .forEach(i -> context.timer("t" + i, () -> enter(phase | (1 << i))).restart(1));
          }
        });
  }

  /** The subsets of 8 timers. */
  private static final SearchCase SMALL = timers(4).with("explore: { timeouts: 8 }");

  @Test
  void countsStatesTransitionsAndDepth() {
    SearchResult result = SMALL.explore().search();
    assertThat(List.of(result.states(), result.transitions(), result.depth()))
        .containsExactly(256L, 8 * 128L, 8);
    assertThat(timers(4).with("explore: { timeouts: 2 }").explore().search().states())
        .isEqualTo(1 + 8 + 28);
  }

  @Test
  void theChanceOfACollisionCoversAllPairsOfStatesAndOfMonitors() {
    double pairs = 256 * 255 / 2.0;
    // The invariant has as many states as the system.
    assertThat(SMALL.explore().search().collisionProbability() * Math.pow(2, 64))
        .isBetween(2 * pairs, 3 * pairs);
  }

  @Test
  void depth() {
    SearchLimits limits = new SearchLimits(3, NONE.states(), NONE.bytes(), NONE.time(), 1);
    assertStops(limits, SearchListener.NONE, End.DEPTH_LIMIT, 3);
  }

  @Test
  void states() {
    // 37 states are within two steps, and 93 within three.
    assertStops(
        new SearchLimits(NONE.depth(), 38, NONE.bytes(), NONE.time(), 1),
        SearchListener.NONE,
        End.STATE_LIMIT,
        3);
  }

  @Test
  void memory() {
    long bytes =
        SMALL
            .explore(
                new SearchLimits(3, NONE.states(), NONE.bytes(), NONE.time(), 1),
                SearchListener.NONE,
                true)
            .search()
            .bytes();
    assertStops(
        new SearchLimits(NONE.depth(), NONE.states(), bytes, NONE.time(), 1),
        SearchListener.NONE,
        End.MEMORY_LIMIT,
        3);
  }

  @Test
  void time() {
    SearchLimits limits =
        new SearchLimits(NONE.depth(), NONE.states(), NONE.bytes(), Optional.of(Duration.ZERO), 1);
    assertThat(SMALL.explore(limits, SearchListener.NONE, true))
        .extracting(
            Exploration::verdict, found -> found.search().end(), found -> found.search().depth())
        .containsExactly(Verdict.UNDECIDED, End.TIME_LIMIT, 0);
  }

  @Test
  void interruption() {
    assertStops(
        NONE,
        new SearchListener() {
          private boolean hasSeenEnough;

          @Override
          public void progress(long states, int depth, long bytes) {
            hasSeenEnough = states == 37;
          }

          @Override
          public boolean isCancelled() {
            return hasSeenEnough;
          }
        },
        End.INTERRUPTED,
        2);
  }

  /**
   * The depth is right if the limited search finds a violation of that length, and no longer one.
   */
  private static void assertStops(
      SearchLimits limits, SearchListener listener, End end, int depth) {
    Exploration found = SMALL.explore(limits, listener, true);
    assertThat(found.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(found.search().end()).isEqualTo(end);
    assertThat(found.search().depth()).isEqualTo(depth);
    assertThat(failingAfter(depth).explore(limits, SearchListener.NONE, true).verdict())
        .isEqualTo(Verdict.VIOLATION);
    if (end != End.INTERRUPTED) {
      assertThat(failingAfter(depth + 1).explore(limits, SearchListener.NONE, true).verdict())
          .isEqualTo(Verdict.UNDECIDED);
    }
  }

  private static SearchCase failingAfter(int steps) {
    return timers(4)
        .never(phases -> phases.containsValue((1 << steps) - 1))
        .with("explore: { timeouts: 8 }");
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource({
    "2, none, 20000, EXHAUSTED",
    "2, P02, 20000, VIOLATION",
    "3, none, 20000, STATE_LIMIT"
  })
  void theResultDoesNotDependOnTheNumberOfThreads(int nodes, String flaw, long states, End end) {
    SearchCase paxos =
        SearchCase.builtIn(
            """
            system: { protocol: paxos, nodes: %d, flaw: %s }, explore: { slowDisks: [] }, checks: [paxos/agreement],
            operations: [{ at: 1ms, client: c1, propose: { key: k1, value: a } }, { at: 1ms, client: c2, propose: { key: k1, value: b } }]
            """
                .formatted(nodes, flaw));
    List<List<Object>> results = new ArrayList<>();
    for (int jobs : List.of(1, 2, 7)) {
      Exploration found =
          paxos.explore(
              new SearchLimits(NONE.depth(), states, NONE.bytes(), NONE.time(), jobs),
              SearchListener.NONE,
              true);
      SearchResult search = found.search();
      assertThat(search.end()).isEqualTo(end);
      results.add(
          List.of(
              search.states(),
              search.transitions(),
              search.depth(),
              search.bytes(),
              found.counterexample().map(Counterexample::yaml)));
    }
    assertThat(results).containsOnly(results.getFirst());
  }
}
