package dev.faultline.protocols.clocks.causality;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.Timestamps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the checker and the figures with the definitions, on all pairs of random histories. */
class AllPairsTest {
  private static final int SERVERS = 4;
  private static final int EVENTS = 30;

  /** An event and the indexes of all events that happened before it. */
  private record Vertex(int server, BitSet past, Timestamps timestamps) {}

  private static final class RandomHistory {
    final ScriptedRun run = new ScriptedRun(SERVERS, Long.MAX_VALUE, EVENTS);
    final List<Vertex> events = new ArrayList<>();

    RandomHistory(long seed, boolean withError) {
      SplittableRandom random = new SplittableRandom(seed);
      int wrong = withError ? random.nextInt(EVENTS) : -1;
      for (int i = 0; i < EVENTS; i++) {
        int server = random.nextInt(SERVERS);
        int send = random.nextBoolean() ? random.nextInt(-1, i) : -1;
        BitSet past = new BitSet();
        for (int earlier = 0; earlier < i; earlier++) {
          if (earlier == send || events.get(earlier).server() == server) {
            past.set(earlier);
            past.or(events.get(earlier).past());
          }
        }
        Timestamps right = byDefinition(server, past, i / 3 + random.nextInt(4));
        events.add(new Vertex(server, past, i == wrong ? altered(right, random) : right));
        run.stamp(server, send + 1L, events.getLast().timestamps());
      }
    }

    private Timestamps byDefinition(int server, BitSet past, long wall) {
      long lamport = 1;
      int[] vector = new int[SERVERS];
      vector[server] = 1;
      HybridTime hybrid = new HybridTime(wall, 0);
      for (Vertex cause : past.stream().mapToObj(events::get).toList()) {
        lamport = Math.max(lamport, cause.timestamps().lamport() + 1);
        vector[cause.server()]++;
        HybridTime before = cause.timestamps().hybrid();
        hybrid =
            Collections.max(List.of(hybrid, new HybridTime(before.micros(), before.counter() + 1)));
      }
      return new Timestamps(lamport, Arrays.stream(vector).boxed().toList(), hybrid, wall);
    }

    private static Timestamps altered(Timestamps right, SplittableRandom random) {
      List<Integer> vector = new ArrayList<>(right.vector());
      int entry = random.nextInt(SERVERS);
      vector.set(entry, vector.get(entry) + random.nextInt(-1, 2));
      HybridTime hybrid =
          new HybridTime(right.hybrid().micros() + random.nextInt(-1, 2), random.nextInt(3));
      return new Timestamps(
          right.lamport() + random.nextInt(-1, 2), vector, hybrid, right.wallMicros());
    }

    /** Counts the causal or the concurrent pairs that meet a condition, the earlier event first. */
    double count(boolean causal, BiPredicate<Timestamps, Timestamps> condition) {
      int count = 0;
      for (int b = 0; b < EVENTS; b++) {
        for (int a = 0; a < b; a++) {
          if (events.get(b).past().get(a) == causal
              && condition.test(events.get(a).timestamps(), events.get(b).timestamps())) {
            count++;
          }
        }
      }
      return count;
    }

    double pairsWithWrongVectors() {
      return count(true, (a, b) -> !isLower(a, b))
          + count(false, (a, b) -> isLower(a, b) || isLower(b, a));
    }

    private static boolean isLower(Timestamps a, Timestamps b) {
      return !a.vector().equals(b.vector())
          && IntStream.range(0, SERVERS).allMatch(i -> a.vector().get(i) <= b.vector().get(i));
    }
  }

  @Test
  void theCheckerFindsEveryHistoryWithAWronglyOrderedPair() {
    Set<ClockInvariantKind> seen = EnumSet.noneOf(ClockInvariantKind.class);
    for (int seed = 0; seed < 200; seed++) {
      RandomHistory history = new RandomHistory(seed, true);
      List<ClockInvariantKind> violated = history.run.violated();

      assertThat(violated.contains(ClockInvariantKind.LAMPORT_ORDER))
          .isEqualTo(history.count(true, (a, b) -> a.lamport() >= b.lamport()) > 0);
      assertThat(violated.contains(ClockInvariantKind.HYBRID_ORDER))
          .isEqualTo(history.count(true, (a, b) -> a.hybrid().compareTo(b.hybrid()) >= 0) > 0);
      // Not conversely: a wrong entry is reported even if no pair shows it yet.
      if (history.pairsWithWrongVectors() > 0) {
        assertThat(violated).contains(ClockInvariantKind.VECTOR_ORDER);
        seen.addAll(violated);
      }
    }
    assertThat(seen)
        .contains(
            ClockInvariantKind.LAMPORT_ORDER,
            ClockInvariantKind.VECTOR_ORDER,
            ClockInvariantKind.HYBRID_ORDER);
  }

  @Test
  void correctHistoriesPassAndTheirFiguresAreExact() {
    for (int seed = 0; seed < 30; seed++) {
      RandomHistory history = new RandomHistory(seed, false);
      ScriptedRun run = history.run;
      double concurrent = history.count(false, (a, b) -> true);

      assertThat(run.invariantRunner.violations()).isEmpty();
      assertThat(history.pairsWithWrongVectors()).isZero();
      assertThat(run.figure("concurrentPairs")).isEqualTo(concurrent);
      assertThat(run.figure("wallInversions"))
          .isEqualTo(history.count(true, (a, b) -> a.wallMicros() > b.wallMicros()));
      assertThat(run.figure("wallTies"))
          .isEqualTo(history.count(true, (a, b) -> a.wallMicros() == b.wallMicros()));
      assertThat(run.figure("orderedByWall"))
          .isEqualTo(history.count(false, (a, b) -> a.wallMicros() != b.wallMicros()) / concurrent);
      assertThat(run.figure("orderedByLamport"))
          .isEqualTo(history.count(false, (a, b) -> a.lamport() != b.lamport()) / concurrent);
      assertThat(run.figure("orderedByHybrid"))
          .isEqualTo(history.count(false, (a, b) -> !a.hybrid().equals(b.hybrid())) / concurrent);
    }
  }
}
