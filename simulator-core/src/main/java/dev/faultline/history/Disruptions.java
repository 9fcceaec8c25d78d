package dev.faultline.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When operations were not served: the input of the figures of each fault. Times are virtual
 * nanoseconds.
 *
 * @param outageThreshold a shorter time without a success is no outage
 * @param lastSuccess when the last operation of the fault phase succeeded
 * @param outages in order, the warm-up included
 * @param buckets in order, without those in which nothing was due
 * @param servedAfter by the end of an outage, the successes that were due in the rest of its bucket
 */
public record Disruptions(
    long outageThreshold,
    long lastSuccess,
    List<Tally.Span> outages,
    List<Bucket> buckets,
    Map<Long, Long> servedAfter) {
  /** A shorter wait is no hang, however fast the system was before. */
  private static final long LEAST_OVERDUE_AGE = 1_000_000_000;

  public Disruptions {
    outages = List.copyOf(outages);
    buckets = List.copyOf(buckets);
    servedAfter = Collections.unmodifiableMap(new TreeMap<>(servedAfter));
  }

  /** Outages alone, without buckets. */
  public Disruptions(long outageThreshold, long lastSuccess, List<Tally.Span> outages) {
    this(outageThreshold, lastSuccess, outages, List.of(), new TreeMap<>());
  }

  /** An operation that waits so long is overdue, given the outage threshold. */
  public static long overdueAge(long outageThreshold) {
    return Math.max(LEAST_OVERDUE_AGE, outageThreshold);
  }

  /**
   * The operations that were due in one second, or in a part of it: buckets are also cut where a
   * fault begins or ends.
   *
   * @param interrupted those of {@code lost} that were still open when the next fault began
   * @param firstLost when the first lost one was due
   * @param lastLost when the last lost one was due
   * @param slowest the longest time from start to success
   */
  public record Bucket(
      long from,
      long to,
      long succeeded,
      long lost,
      long interrupted,
      long firstLost,
      long lastLost,
      long slowest) {}
}
