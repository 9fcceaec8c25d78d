package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** The stretches of all faults of a run, looked up by time. Times are virtual nanoseconds. */
final class Stretches {

  private final NavigableMap<Long, Long> endByStart = new TreeMap<>();
  private final long end;

  /** For a fault phase that ended at a moment. */
  Stretches(List<FaultImpact> impacts, long end) {
    impacts.forEach(each -> endByStart.merge(each.fault().from(), each.until(), Math::max));
    this.end = end;
  }

  /** When the first fault begins after the stretch of one, or else the fault phase ends. */
  long nextFault(FaultImpact impact) {
    return Objects.requireNonNullElse(endByStart.ceilingKey(impact.until()), end);
  }

  /**
   * Whether a fault's buckets are slow in some time, or in the beginning of it, which a longer run
   * cannot dilute.
   */
  boolean isSlow(
      Disruptions found, FaultImpact impact, long from, long to, Predicate<List<Bucket>> areSlow) {
    return LongStream.of(Math.min(to, from + Disruptions.QUIET), to)
        .mapToObj(until -> withoutLaterFaults(found.bucketsIn(from, until), impact))
        .anyMatch(areSlow);
  }

  /** Whether more than a tenth of the successes were slow, by some count of those. */
  static Predicate<List<Bucket>> byCount(ToLongFunction<Bucket> slow) {
    return buckets -> {
      long count = buckets.stream().mapToLong(slow).sum();
      long all = buckets.stream().mapToLong(Bucket::succeeded).sum();
      return count > Dips.STRAY && (double) count > Disruptions.SLOW_SHARE * (double) all;
    };
  }

  /** Whether closed loops spent more than a tenth of their time on slow successes. */
  static Predicate<List<Bucket>> byTime(int loops) {
    return buckets -> {
      double length =
          buckets.stream().mapToDouble(each -> (double) (each.to() - each.from())).sum();
      double slow = buckets.stream().mapToDouble(each -> (double) each.slowNanos()).sum();
      return loops > 0
          && buckets.stream().mapToLong(Bucket::slow).sum() > Dips.STRAY
          && slow > Disruptions.SLOW_SHARE * loops * length;
    };
  }

  /**
   * Those of some buckets, in order, that touch no stretch of a fault that began after this one.
   */
  List<Bucket> withoutLaterFaults(List<Bucket> buckets, FaultImpact impact) {
    List<Bucket> own = new ArrayList<>();
    long seen = impact.fault().from();
    long coveredUntil = 0;
    for (Bucket bucket : buckets) {
      long to = Math.max(seen, bucket.to());
      for (long until : endByStart.subMap(seen, false, to, true).values()) {
        coveredUntil = Math.max(coveredUntil, until);
      }
      seen = to;
      if (coveredUntil <= bucket.from()) {
        own.add(bucket);
      }
    }
    return own;
  }
}
