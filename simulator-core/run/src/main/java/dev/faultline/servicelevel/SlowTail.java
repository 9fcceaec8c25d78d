package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The response times of a run's slow successes. Under 1 % of the load, they do not raise the
 * latency objective.
 */
final class SlowTail {
  private final long[] sortedTimes;
  private final long successes;

  SlowTail(OperationTable table, LatencyObjective objective) {
    long[] times =
        IntStream.range(0, table.size())
            .filter(row -> !table.isLost(row))
            .mapToLong(table::responseTime)
            .toArray();
    this.successes = times.length;
    this.sortedTimes = LongStream.of(times).filter(objective::isMissedBy).sorted().toArray();
  }

  /** Returns whether it is no surprise that so many of some operations took at least this long. */
  boolean explains(int slow, int operations, long nanos) {
    int equallySlow =
        sortedTimes.length
            - BinarySearch.countWhile(sortedTimes.length, i -> sortedTimes[i] < nanos);
    if (equallySlow == 0) {
      return false;
    }
    double share = (double) equallySlow / (double) successes;
    return slow <= share * operations
        || Significance.logLikelihoodRatio(slow, operations - slow, share)
            < Significance.CONCLUSIVE;
  }
}
