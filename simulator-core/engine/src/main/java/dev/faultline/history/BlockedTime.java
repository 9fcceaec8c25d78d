package dev.faultline.history;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The time that the clients of a closed-loop workload spent waiting for operations that hung or
 * were lost, and so sent nothing else. A loop is one sequence of back-to-back operations. Times are
 * virtual nanoseconds.
 *
 * @param steps the changes in the number of blocked loops, by time
 */
public record BlockedTime(NavigableMap<Long, Step> steps) {

  /** No blocked time, as in an open loop. */
  public static final BlockedTime NONE = of(new TreeMap<>());

  /**
   * A change in the number of closed-loop senders (loops) that are blocked on an operation.
   *
   * @param loops how many are blocked from then on
   * @param before the total blocked time of all loops until then
   */
  public record Step(long loops, double before) {}

  public BlockedTime {
    steps = Collections.unmodifiableNavigableMap(new TreeMap<>(steps));
  }

  /**
   * Creates the blocked time from a map of times to the net change in the number of blocked
   * closed-loop senders.
   */
  public static BlockedTime of(SortedMap<Long, Long> changes) {
    NavigableMap<Long, Step> steps = new TreeMap<>();
    long loops = 0;
    for (Map.Entry<Long, Long> change : changes.entrySet()) {
      loops += change.getValue();
      steps.put(change.getKey(), new Step(loops, until(steps, change.getKey())));
    }
    return new BlockedTime(steps);
  }

  /**
   * Returns the fraction of a time interval that a closed-loop sender spent blocked, averaged over
   * all {@code loops} senders.
   */
  public double share(OperationSummary.Span span, int loops) {
    double blocked = until(steps, span.to()) - until(steps, span.from());
    return blocked <= 0 ? 0 : blocked / loops / (double) (span.to() - span.from());
  }

  private static double until(NavigableMap<Long, Step> steps, long time) {
    Map.Entry<Long, Step> last = steps.floorEntry(time);
    return last == null
        ? 0
        : last.getValue().before()
            + (double) last.getValue().loops() * (double) (time - last.getKey());
  }
}
