package dev.faultline.benchmark;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.growth.KvStore;
import dev.faultline.growth.KvStore.Load;
import dev.faultline.growth.KvStore.Reads;
import dev.faultline.history.Operation;
import dev.faultline.service.KvModel;
import java.util.List;
import java.util.Locale;

/**
 * Prints what the check of sequential consistency costs for a history, and for one that is ten
 * times as long. A violation includes the search for the weaker models that it rules out.
 *
 * <p>Arguments: the operations of the shorter history, and the number of rounds.
 */
public final class ConsistencyBenchmark {
  private final int size;
  private final int rounds;

  private ConsistencyBenchmark(int size, int rounds) {
    this.size = size;
    this.rounds = rounds;
  }

  public static void main(String[] arguments) {
    ConsistencyBenchmark benchmark =
        new ConsistencyBenchmark(
            arguments.length > 0 ? Integer.parseInt(arguments[0]) : 25_000,
            arguments.length > 1 ? Integer.parseInt(arguments[1]) : 5);
    benchmark.measure(Reads.LINEARIZABLE, 10, 1, Verdict.PASS);
    benchmark.measure(Reads.SEQUENTIAL, 100, 1_000, Verdict.PASS);
    benchmark.measure(Reads.CAUSAL, 10, 10, Verdict.VIOLATION);
    benchmark.measure(Reads.ONCE_STALE, 10, 1, Verdict.VIOLATION);
  }

  private void measure(Reads reads, int clients, int keys, Verdict expected) {
    List<Operation> small = KvStore.history(size, reads, Load.MIXED, clients, keys);
    List<Operation> large = KvStore.history(10 * size, reads, Load.MIXED, clients, keys);
    long[] bytes = new long[2];
    for (int warmUp = 0; warmUp < 3; warmUp++) {
      allocatedByCheck(small, expected);
    }
    double[][] nanos =
        Meter.interleaved(
            0,
            rounds,
            () -> {
              bytes[0] = allocatedByCheck(small, expected);
              return 1;
            },
            () -> {
              bytes[1] = allocatedByCheck(large, expected);
              return 1;
            });
    System.out.printf(
        Locale.ROOT, "%s reads, %d clients, %d keys: %s%n", reads, clients, keys, expected);
    Meter.print("  the longer history", Meter.median(nanos[1]) / 1e6, "ms");
    Meter.printRatio("  time / the shorter", nanos[1], nanos[0]);
    Meter.print("  allocation / the shorter", (double) bytes[1] / bytes[0], "times");
  }

  private static long allocatedByCheck(List<Operation> history, Verdict expected) {
    long before = Meter.allocatedBytes();
    Verdict verdict =
        ConsistencyChecker.of(new KvModel()).check(history, ConsistencyModel.SEQUENTIAL).verdict();
    if (verdict != expected) {
      throw new IllegalStateException("expected " + expected + ", but got " + verdict);
    }
    return Meter.allocatedBytes() - before;
  }
}
