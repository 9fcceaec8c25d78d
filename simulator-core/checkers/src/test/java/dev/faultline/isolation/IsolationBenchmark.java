package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.isolation.SimulatedDatabase.Load;
import dev.faultline.isolation.SimulatedDatabase.Mode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Times the check of strict serializability for growing histories; run by src-test/benchmark. */
public final class IsolationBenchmark {
  private IsolationBenchmark() {}

  public static void main(String[] arguments) {
    for (boolean lists : List.of(true, false)) {
      for (Mode mode : List.of(Mode.STRICT_SERIALIZABLE, Mode.READ_COMMITTED)) {
        double smallest = 0;
        for (int size = 10_000; size <= 1_000_000; size *= 10) {
          System.out.printf(
              Locale.ROOT, "%-11s %-19s %7d ", lists ? "list-append" : "rw-register", mode, size);
          double nanos =
              medianNanos(
                  lists,
                  SimulatedDatabase.history(mode, new Load(lists, size, 10, 10, 32, 0.02), 1));
          smallest = smallest == 0 ? nanos / size : smallest;
          System.out.printf(
              Locale.ROOT,
              " %6.0f ms, per transaction %.2f times the first%n",
              nanos / 1e6,
              nanos / size / smallest);
        }
      }
    }
  }

  private static long medianNanos(boolean lists, List<Operation> history) {
    IsolationChecker checker =
        lists ? IsolationChecker.listAppend() : IsolationChecker.rwRegister(Set.of());
    long[] nanos = new long[Math.max(3, 600_000 / history.size())];
    Verdict verdict = Verdict.UNDECIDED;
    for (int round = 0; round < nanos.length; round++) {
      long start = System.nanoTime();
      verdict = checker.check(history, ConsistencyModel.STRICT_SERIALIZABLE).verdict();
      nanos[round] = System.nanoTime() - start;
    }
    System.out.printf(Locale.ROOT, "%-9s", verdict);
    Arrays.sort(nanos);
    return nanos[nanos.length / 2];
  }
}
