package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Finds the service dips of a run: its outages, and the buckets that lost more operations than was
 * normal before the first fault. Times are virtual nanoseconds.
 */
final class ServiceDipFinder {
  /** The end time of a dip that was not seen to end. */
  static final long NO_END = Long.MAX_VALUE;

  /** A loss ratio this far above normal is a dip: one dead server in 100, but not stray errors. */
  static final double MARGIN = 0.005;

  /** Up to this many lost operations count as stray errors. */
  static final int STRAY = 2;

  /** A dip is over once normal service has lasted long enough for this many losses at its rate. */
  private static final int CONCLUSIVE = 5;

  private static final long SECOND = 1_000_000_000;

  /**
   * A period of degraded service. {@code lost} counts the operations lost in it, and {@code
   * interrupted} those of them that were still open when the next fault began.
   */
  record Dip(long from, long to, boolean hasOutage, long lost, long interrupted) {}

  private final Disruptions disruptions;
  private final NavigableMap<Long, Long> outageEnds = new TreeMap<>();
  private final double background;
  private final SortedSet<Long> starts;

  private ServiceDipFinder(
      Disruptions disruptions, FaultFreeLossRate background, SortedSet<Long> starts) {
    this.starts = starts;
    this.disruptions = disruptions;
    disruptions.outages().forEach(outage -> outageEnds.put(outage.from(), outage.to()));
    this.background = background.share();
  }

  /** Returns the dips in time order, given the fault start times; adjacent dips are merged. */
  static List<Dip> of(
      Disruptions disruptions, FaultFreeLossRate background, SortedSet<Long> starts, long until) {
    List<Dip> dips = new ServiceDipFinder(disruptions, background, starts).losses(starts.first());
    for (Tally.Span outage : disruptions.outages()) {
      boolean ended = outage.to() < until && outage.to() <= disruptions.lastSuccess();
      dips.add(new Dip(outage.from(), ended ? outage.to() : NO_END, true, 0, 0));
    }
    return merged(dips);
  }

  /**
   * Returns a dip for each time bucket that lost more operations than normal. The dip lasts until
   * an outage takes over or later buckets are normal again.
   */
  private List<Dip> losses(long firstFault) {
    List<Bucket> buckets = disruptions.buckets();
    List<Dip> dips = new ArrayList<>();
    for (int i = 0; i < buckets.size(); i++) {
      Bucket bucket = buckets.get(i);
      if (bucket.from() < firstFault || !isDegraded(bucket)) {
        continue;
      }
      long to = isInOutage(bucket.lastLost()) ? bucket.lastLost() + 1 : endOfLosses(buckets, i);
      dips.add(new Dip(bucket.firstLost(), to, false, bucket.lost(), bucket.interrupted()));
    }
    return dips;
  }

  /**
   * Returns when the losses that begin in the time bucket at index {@code place} end. It looks past
   * buckets with too few operations to show a recovery, which short faults create.
   */
  private long endOfLosses(List<Bucket> buckets, int place) {
    Bucket degraded = buckets.get(place);
    double share = (double) degraded.lost() / (double) (degraded.lost() + degraded.succeeded());
    double expected = 0;
    for (Bucket next : buckets.subList(place + 1, buckets.size())) {
      if (isDegraded(next)) {
        return next.firstLost();
      }
      expected += share * (double) (next.lost() + next.succeeded());
      if (expected >= CONCLUSIVE || next.to() - degraded.to() >= SECOND) {
        return Math.max(degraded.lastLost() + 1, endOfWaits(degraded, buckets.get(place + 1)));
      }
    }
    return NO_END;
  }

  /**
   * Returns when the last operation ended that succeeded only after waiting at least half its
   * timeout. If operations wait for one part of the system, such as a shard, losses stop one
   * timeout before that part is back.
   */
  private long endOfWaits(Bucket degraded, Bucket next) {
    boolean isSameDip = next.from() == degraded.to() && !starts.contains(next.from());
    return Math.max(degraded.waitedUntil(), isSameDip ? next.waitedUntil() : 0);
  }

  private boolean isDegraded(Bucket bucket) {
    long due = bucket.succeeded() + bucket.lost();
    return bucket.lost() > due * background + due * MARGIN
        && (background == 0
            || FaultFreeLossRate.isOutlier(bucket.lost(), bucket.succeeded(), background));
  }

  private boolean isInOutage(long time) {
    Map.Entry<Long, Long> outage = outageEnds.floorEntry(time);
    return outage != null && time < outage.getValue();
  }

  private static List<Dip> merged(List<Dip> dips) {
    dips.sort(Comparator.comparingLong(Dip::from));
    List<Dip> merged = new ArrayList<>();
    for (Dip dip : dips) {
      if (merged.isEmpty() || merged.getLast().to() < dip.from()) {
        merged.add(dip);
      } else {
        Dip last = merged.removeLast();
        merged.add(
            new Dip(
                last.from(),
                Math.max(last.to(), dip.to()),
                last.hasOutage() || dip.hasOutage(),
                last.lost() + dip.lost(),
                last.interrupted() + dip.interrupted()));
      }
    }
    return merged;
  }
}
