package dev.faultline.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares every level with an enumeration of all cycles, where the version order is known. */
class CyclesAgainstBruteForceTest {
  private static final int SEEDS = Integer.getInteger("faultline.seeds", 400);

  /** A cycle is a word: w for ww, r for wr, a for rw, and o for process or real-time order. */
  private record Edge(int from, int to, char letter) {}

  private final List<Edge> edges = new ArrayList<>();

  /** A read of the first elements of a key, which are the numbers of their writers. */
  private record Read(int reader, List<Integer> writers, int length) {
    boolean misses(int writer) {
      return writers.indexOf(writer) >= length;
    }
  }

  /** Those of one transaction are in its order. */
  private final List<Read> reads = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "read-uncommitted, w+, false",
    "read-committed, [wr]+, false",
    "monotonic-atomic-view, [wr]+, false",
    "read-atomic, [wr]+, false",
    "update-atomic, [wr]+, true",
    "cursor-stability, [wr]+, true",
    "consistent-view, a?[wr]+, true",
    "repeatable-read, [wra]+, true",
    "snapshot-isolation, (a?[wr])+, true",
    "serializable, [wra]+, true",
    "strong-session-read-uncommitted, [wo]+, false",
    "strong-session-read-committed, [wro]+, false",
    "strong-session-snapshot-isolation, (a?[wro])+, true",
    "strong-session-serializable, .+, true",
    "strong-read-uncommitted, [wo]+, false",
    "strong-read-committed, [wro]+, false",
    "strong-snapshot-isolation, (a?[wro])+, true",
    "strict-serializable, .+, true"
  })
  void agreesOnSmallHistories(String level, String cycles, boolean forbidsLostUpdates) {
    Pattern forbidden = Pattern.compile(cycles);
    int violations = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Operation> history = generate(new SplittableRandom(seed));
      addOrder(history, level.contains("session"));
      boolean violated =
          (forbidsLostUpdates && losesUpdate())
              || (level.contains("atomic") && seesPartOfAWriter(level.startsWith("monotonic")))
              || IntStream.range(0, history.size())
                  .anyMatch(start -> closes(start, start, 0, "", forbidden));

      HistoryReport report =
          IsolationChecker.listAppend()
              .exhaustive()
              .check(history, ConsistencyModel.named(level).orElseThrow());

      assertThat(report.verdict())
          .as("seed %s", seed)
          .isEqualTo(violated ? Verdict.VIOLATION : Verdict.PASS);
      violations += violated ? 1 : 0;
    }
    assertThat(violations).isBetween(SEEDS / 20, SEEDS * 19 / 20);
  }

  private boolean losesUpdate() {
    return reads.stream().anyMatch(read -> read.writers.indexOf(read.reader) > read.length);
  }

  private boolean seesPartOfAWriter(boolean onlyInLaterReads) {
    for (int i = 0; i < reads.size(); i++) {
      Read first = reads.get(i);
      for (Read other : reads.subList(onlyInLaterReads ? i : 0, reads.size())) {
        if (other.reader == first.reader
            && first.length > 0
            && other.misses(first.writers.get(first.length - 1))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean closes(int start, int at, int visited, String word, Pattern forbidden) {
    return edges.stream()
        .filter(edge -> edge.from == at && edge.to != at && (visited >> edge.to & 1) == 0)
        .anyMatch(edge ->
            edge.to == start
                ? forbidden.matcher(word + edge.letter).matches()
                : closes(start, edge.to, visited | 1 << edge.to, word + edge.letter, forbidden));
  }

  /** The last transaction reads everything, after all others, and so is on no cycle. */
  private List<Operation> generate(SplittableRandom random) {
    edges.clear();
    reads.clear();
    String[] texts = new String[random.nextInt(3, 7)];
    int[] clocks = new int[3];
    for (int i = 0; i < texts.length - 1; i++) {
      int process = random.nextInt(clocks.length);
      int invoked = clocks[process] + random.nextInt(2);
      clocks[process] = invoked + random.nextInt(6);
      texts[i] = process + " " + invoked + " " + clocks[process] + " ok:";
    }
    texts[texts.length - 1] = "9 99 100 ok:";
    for (int key = random.nextInt(4); key >= 0; key--) {
      generateKey(key, texts, random);
    }
    return Transactions.parse(texts);
  }

  private void generateKey(int key, String[] texts, SplittableRandom random) {
    int last = texts.length - 1;
    List<Integer> writers =
        new ArrayList<>(
            IntStream.range(0, last).filter(i -> random.nextInt(5) < 2).boxed().toList());
    Collections.shuffle(writers, random);
    for (int reader = 0; reader <= last; reader++) {
      if (reader == last || random.nextInt(3) == 0) {
        int own = writers.indexOf(reader);
        int length =
            reader == last ? writers.size() : random.nextInt(1 + (own < 0 ? writers.size() : own));
        texts[reader] +=
            " "
                + key
                + "?"
                + writers.stream()
                    .limit(length)
                    .map(String::valueOf)
                    .collect(Collectors.joining(","));
        reads.add(new Read(reader, writers, length));
        if (length > 0) {
          edges.add(new Edge(writers.get(length - 1), reader, 'r'));
        }
        if (length < writers.size()) {
          edges.add(new Edge(reader, writers.get(length), 'a'));
        }
      }
    }
    for (int i = 0; i < writers.size(); i++) {
      texts[writers.get(i)] += " " + key + "=" + writers.get(i);
      if (i > 0) {
        edges.add(new Edge(writers.get(i - 1), writers.get(i), 'w'));
      }
    }
  }

  private void addOrder(List<Operation> history, boolean onlySessions) {
    for (Operation first : history) {
      for (Operation second : history) {
        if ((first.process() == second.process() && first.id() < second.id())
            || (!onlySessions && first.completed() < second.invoked())) {
          edges.add(new Edge((int) first.id(), (int) second.id(), 'o'));
        }
      }
    }
  }
}
