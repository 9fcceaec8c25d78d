package dev.faultline.history;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apiguardian.api.API;

/**
 * When operations were not served: the input of the figures of each fault. Times are virtual
 * nanoseconds.
 *
 * @param outageThreshold a shorter time without a success is no outage
 * @param steadilySlow whether no operation succeeded before the first fault, the fastest success
 *     took at least the outage threshold, and no success or cut-off operation took twice as long.
 *     That may be the normal latency of the system
 * @param lastSuccess when the last operation of the fault phase succeeded
 * @param outages in order, the warm-up included
 * @param buckets in order, without those in which nothing was due
 * @param servedAfter by the end of an outage, the successes that were due in the rest of its bucket
 * @param blocked what a closed loop waited for instead of sending
 * @param onlyRefusals the first long time in which operations were refused and none succeeded
 */
@API(status = API.Status.STABLE)
public record Disruptions(
    long outageThreshold,
    boolean steadilySlow,
    long lastSuccess,
    List<Tally.Span> outages,
    List<Bucket> buckets,
    Map<Long, Long> servedAfter,
    BlockedTime blocked,
    Optional<Tally.Span> onlyRefusals) {
  /** What begins so long after a fault and its last effect is not its doing. */
  public static final long QUIET = 5_000_000_000L;

  /** Service is slow where more than this share of the successes are. */
  public static final double SLOW_SHARE = 0.1;

  /** A shorter wait is no hang, however fast the system was before. */
  private static final long SHORTEST_HANG = 1_000_000_000;

  public Disruptions {
    outages = List.copyOf(outages);
    buckets = List.copyOf(buckets);
    servedAfter = Collections.unmodifiableMap(new TreeMap<>(servedAfter));
  }

  /** Outages alone, without buckets. */
  public Disruptions(long outageThreshold, long lastSuccess, List<Tally.Span> outages) {
    this(
        outageThreshold,
        false,
        lastSuccess,
        outages,
        List.of(),
        new TreeMap<>(),
        BlockedTime.NONE,
        Optional.empty());
  }

  /** An operation that takes so long hangs, given the outage threshold. */
  public static long hang(long outageThreshold) {
    return Math.max(SHORTEST_HANG, outageThreshold);
  }

  /**
   * The operations that were due in one second, or in a part of it: buckets are also cut where a
   * fault begins or ends.
   *
   * @param interrupted those of {@code lost} that were still open when the next fault began
   * @param firstLost when the first lost one was due
   * @param lastLost when the last lost one was due
   * @param briefErrorNanos how long those errors took together that were too brief to block a
   *     client
   * @param slow those of {@code succeeded} whose latency, after a fault, was the outage threshold
   *     or more
   * @param slowNanos their latencies together
   * @param slowest the longest time from start to success
   * @param waitedUntil when the last of the slow ones ended that took half the timeout; 0 for none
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

  /** The buckets that begin from one moment on and before another. */
  public List<Bucket> bucketsIn(long from, long to) {
    return buckets.subList(firstFrom(from), firstFrom(Math.max(from, to)));
  }

  private int firstFrom(long time) {
    Bucket key = new Bucket(time, time, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    int place = Collections.binarySearch(buckets, key, Comparator.comparingLong(Bucket::from));
    return place < 0 ? -place - 1 : place;
  }

  /**
   * When the slow buckets end that follow a moment and begin before a limit, as a backlog or a cold
   * start leaves them. In such a bucket more than a share of the successes were slow.
   *
   * @param slow how many were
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
