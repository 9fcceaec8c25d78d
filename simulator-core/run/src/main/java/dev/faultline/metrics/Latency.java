package dev.faultline.metrics;

import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * How long successful operations took, from when the workload wanted them to start until they
 * ended, in virtual nanoseconds. Waiting for a busy client counts, so a stall delays everything
 * that was scheduled in it ("coordinated omission" does not hide it).
 *
 * <p>Quantiles are rounded up by at most 0.1 %; {@code max} is exact.
 *
 * @param count how many operations succeeded, at least 1
 */
public record Latency(long count, long p50, long p90, long p95, long p99, long max) {

  /** Returns the standard quantiles; empty if there are no operations. */
  public static Optional<Latency> of(Latencies all) {
    return all.count() == 0
        ? Optional.empty()
        : Optional.of(
            new Latency(
                all.count(),
                all.percentile(50),
                all.percentile(90),
                all.percentile(95),
                all.percentile(99),
                all.max()));
  }

  /**
   * Returns the latency quantiles of the successful operations scheduled before {@code until}.
   *
   * @param until virtual nanoseconds
   * @return empty when none of them succeeded
   */
  public static Optional<Latency> of(List<Operation> history, long until) {
    return perWindow(history, new Windows(Math.max(1, until), until > 0 ? 1 : 0)).stream()
        .findFirst()
        .flatMap(latency -> latency);
  }

  /**
   * Returns the latency quantiles of the successful operations scheduled in each time window.
   *
   * @return one element for each window; empty where no operation that was scheduled in it
   *     succeeded
   */
  public static List<Optional<Latency>> perWindow(List<Operation> history, Windows windows) {
    long until = windows.start(windows.count());
    int[] ends = new int[windows.count() + 1];
    for (Operation operation : history) {
      if (counts(operation, until)) {
        ends[windows.indexOf(operation.intended()) + 1]++;
      }
    }
    for (int i = 1; i < ends.length; i++) {
      ends[i] += ends[i - 1];
    }
    long[] nanos = new long[ends[windows.count()]];
    int[] next = ends.clone();
    for (Operation operation : history) {
      if (counts(operation, until)) {
        long taken = operation.completed() - operation.intended();
        nanos[next[windows.indexOf(operation.intended())]++] = taken;
      }
    }
    List<Optional<Latency>> latencies = new ArrayList<>(windows.count());
    for (int i = 0; i < windows.count(); i++) {
      Latencies ofWindow = Latencies.fine();
      Arrays.stream(nanos, ends[i], ends[i + 1]).forEach(ofWindow::add);
      latencies.add(of(ofWindow));
    }
    return latencies;
  }

  private static boolean counts(Operation operation, long until) {
    return operation.intended() < until && operation.succeeded();
  }
}
