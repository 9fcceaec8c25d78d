package dev.faultline.history;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The outages and per-second losses of a run. Times are virtual nanoseconds.
 *
 * @param outageThreshold the latency objective, above which a success is slow, or {@link
 *     #NO_THRESHOLD}
 * @param steadilySlow whether no operation succeeded before the first fault, and the only losses
 *     were cut off by the end of the run before they were slow
 * @param lastSuccess when the last operation of the fault phase succeeded
 * @param outages those of all subjects, merged and in time order, the warm-up included
 * @param buckets the operation counts per time bucket, in order, without buckets in which nothing
 *     was scheduled
 * @param servedAfter for the end time of each outage, how many successful operations were scheduled
 *     in the rest of that time bucket
 * @param blocked the time that closed-loop clients spent waiting instead of sending
 * @param onlyRefusals the first long period in which operations were refused and none succeeded
 */
public record Disruptions(
    long outageThreshold,
    boolean steadilySlow,
    long lastSuccess,
    List<OperationSummary.Span> outages,
    List<Bucket> buckets,
    Map<Long, Long> servedAfter,
    BlockedTime blocked,
    Optional<OperationSummary.Span> onlyRefusals) {
  /**
   * A dip without an outage counts for a fault that has ended only if it begins less than this many
   * nanoseconds after that end or after the previous dip.
   */
  public static final long QUIET = 5_000_000_000L;

  /** Service counts as slow if more than this share of the successes are slow. */
  public static final double SLOW_SHARE = 0.1;

  /** The outage threshold of a service whose operations are too long to show outages. */
  public static final long NO_THRESHOLD = Long.MAX_VALUE;

  /** The minimum wait that counts as a hang, however fast the system was before. */
  private static final long SHORTEST_HANG = 1_000_000_000;

  public Disruptions {
    outages = List.copyOf(outages);
    buckets = List.copyOf(buckets);
    servedAfter = Collections.unmodifiableMap(new TreeMap<>(servedAfter));
  }

  /** Returns the latency from which an operation counts as hung, given the outage threshold. */
  public static long hang(long outageThreshold) {
    return Math.max(SHORTEST_HANG, outageThreshold);
  }

  /**
   * The operations scheduled in one second, or in part of it: buckets are also split where a fault
   * begins or ends.
   *
   * @param interrupted those of {@code lost} that were still open when the next fault began
   * @param firstLost when the first lost one was scheduled
   * @param lastLost when the last lost one was scheduled
   * @param briefErrorNanos the total latency of errors that were too brief to block a client
   * @param slow those of {@code succeeded} that were scheduled from the first fault on and missed
   *     the latency objective
   * @param slowNanos their latencies together
   * @param slowest the longest time from start to success
   * @param waitedUntil when the last of the slow ones ended; 0 for none
   */
  public record Bucket(
      long from,
      long to,
      long succeeded,
      long lost,
      long interrupted,
      long firstLost,
      long lastLost,
      long briefErrorNanos,
      long slow,
      long slowNanos,
      long slowest,
      long waitedUntil) {}

  private int firstFrom(long time) {
    Bucket key = new Bucket(time, time, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    int place = Collections.binarySearch(buckets, key, Comparator.comparingLong(Bucket::from));
    return place < 0 ? -place - 1 : place;
  }

  /**
   * Returns when a slow period that follows {@code from} ends, such as one that a backlog or a cold
   * start causes. A time bucket is slow if more than {@code share} of its successes are slow; only
   * buckets that begin before {@code limit} count.
   *
   * @param slow counts the slow successes of a bucket
   */
  public long slowUntil(long from, long limit, ToLongFunction<Bucket> slow, double share) {
    long until = from;
    for (Bucket bucket : buckets.subList(Math.max(0, firstFrom(from) - 1), buckets.size())) {
      if (bucket.from() >= Math.min(limit, until + QUIET)) {
        break;
      }
      if (bucket.to() > until
          && (double) slow.applyAsLong(bucket) > share * (double) bucket.succeeded()) {
        until = bucket.to();
      }
    }
    return until;
  }
}
