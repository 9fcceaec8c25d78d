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

/** An index by time of the impact periods of a run's faults. Times are virtual nanoseconds. */
final class FaultImpactPeriods {

  private final NavigableMap<Long, Long> endByStart = new TreeMap<>();
  private final long end;

  FaultImpactPeriods(List<FaultImpact> impacts, long end) {
    impacts.forEach(each -> endByStart.merge(each.fault().from(), each.until(), Math::max));
    this.end = end;
  }

  /** Returns the first fault start after this impact period, or else the end of the fault phase. */
  long nextFault(FaultImpact impact) {
    return Objects.requireNonNullElse(endByStart.ceilingKey(impact.until()), end);
  }

  /**
   * Returns whether responses were slow in {@code [from, to)}, or in its first seconds alone, which
   * a longer run cannot dilute. The impact periods of later faults are left out.
   */
  boolean isSlow(
      Disruptions found, FaultImpact impact, long from, long to, Predicate<List<Bucket>> areSlow) {
    return LongStream.of(Math.min(to, from + Disruptions.QUIET), to)
        .mapToObj(until -> withoutLaterFaults(found.bucketsIn(from, until), impact))
        .anyMatch(areSlow);
  }

  /** Returns a test for whether more than a tenth of the buckets' successes were slow. */
  static Predicate<List<Bucket>> byCount(ToLongFunction<Bucket> slow) {
    return buckets -> {
      long count = buckets.stream().mapToLong(slow).sum();
      long all = buckets.stream().mapToLong(Bucket::succeeded).sum();
      return count > ServiceDipFinder.STRAY
          && (double) count > Disruptions.SLOW_SHARE * (double) all;
    };
  }

  /** Returns a test for whether slow successes took over a tenth of closed-loop clients' time. */
  static Predicate<List<Bucket>> byTime(int loops) {
    return buckets -> {
      double length =
          buckets.stream().mapToDouble(each -> (double) (each.to() - each.from())).sum();
      double slow = buckets.stream().mapToDouble(each -> (double) each.slowNanos()).sum();
      return loops > 0
          && buckets.stream().mapToLong(Bucket::slow).sum() > ServiceDipFinder.STRAY
          && slow > Disruptions.SLOW_SHARE * loops * length;
    };
  }

  /** Returns the time buckets that do not overlap the impact period of any later fault. */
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
