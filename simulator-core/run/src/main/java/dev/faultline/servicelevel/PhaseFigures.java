package dev.faultline.servicelevel;

import dev.faultline.history.Latencies;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The figures of the operations that were scheduled in a period.
 *
 * @param slow those of {@code succeeded} that missed the latency objective
 * @param completed the operations that succeeded in the period, whenever they were scheduled after
 *     the start-up
 * @param latencies of the successes that did not wait for the end of an outage or of the start-up
 */
public record PhaseFigures(
    long from, long to, long succeeded, long slow, long lost, long completed, Latencies latencies) {
  /**
   * Measures a period, for all clients or those of a region. An operation that is open when a fault
   * starts, and is then lost, counts from that start.
   */
  public static PhaseFigures of(ServiceLevels levels, Optional<String> region, long from, long to) {
    OperationTable table = levels.table();
    IntPredicate selected = row -> region.isEmpty() || region.get().equals(table.clientRegion(row));
    IntPredicate isSuccess = selected.and(row -> !table.isLost(row));
    Latencies latencies = Latencies.fine();
    double completed = 0;
    int end = table.rowAt(to);
    long startUp = levels.startUp().map(StartUp::until).orElse(0L);
    for (int row = table.firstOpenAt(from); row < end; row++) {
      if (isSuccess.test(row) && table.scheduled(row) >= Math.min(from, startUp)) {
        completed += table.ended(row) >= from && table.ended(row) < to ? table.weight(row) : 0;
        if (table.scheduled(row) >= from
            && !(levels.measuresOutages() && levels.outageFinder().isUnserved(row))) {
          latencies.add(table.latency(row));
        }
      }
    }
    return new PhaseFigures(
        from,
        to,
        table.count(from, to, isSuccess),
        table.count(from, to, selected.and(levels::isSlow)),
        table.count(from, to, selected.and(table::isLost))
            + interrupted(levels, selected, 0, from)
            - interrupted(levels, selected, from, to),
        Math.round(completed),
        latencies);
  }

  /** Counts the losses that were open when a fault started, if one did at this time. */
  private static long interrupted(
      ServiceLevels levels, IntPredicate selected, long since, long time) {
    FaultTimeline faults = levels.faults();
    return faults.startsAt(time)
        ? levels
            .table()
            .lostWhileOpenAt(Math.max(since, faults.changeUpTo(time - 1)), time, selected)
        : 0;
  }

  /** Returns the share of successes; empty without operations. */
  public Optional<Double> availability() {
    return succeeded + lost == 0
        ? Optional.empty()
        : Optional.of((double) succeeded / (double) (succeeded + lost));
  }

  /** Returns the successes per second. */
  public double throughput() {
    return to <= from ? 0 : (double) completed * 1e9 / (double) (to - from);
  }

  /** Returns a percentile, from 0 to 100, of the latencies; empty if there are none. */
  public Optional<Long> percentile(double percent) {
    return latencies.count() == 0 ? Optional.empty() : Optional.of(latencies.percentile(percent));
  }
}
