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
 * Finds the dips of a run: its outages, and the buckets in which more operations were lost than
 * before the first fault. Times are virtual nanoseconds.
 */
final class Dips {
  /** The end of a dip that nothing shows to have ended. */
  static final long UNENDED = Long.MAX_VALUE;

  /** One dead server of a hundred shows; a stray failure under heavy load does not. */
  static final double MARGIN = 0.005;

  /** So many lost operations at most are stray errors. */
  static final int STRAY = 2;

  /** Where so many losses were to be expected, their absence is no accident. */
  private static final int CONCLUSIVE = 5;

  private static final long SECOND = 1_000_000_000;

  /**
   * A time in which service was degraded, what its degraded buckets lost, and how many of those the
   * next fault interrupted.
   */
  record Dip(long from, long to, boolean hasOutage, long lost, long interrupted) {}

  private final Disruptions disruptions;
  private final NavigableMap<Long, Long> outageEnds = new TreeMap<>();
  private final double background;
  private final SortedSet<Long> starts;

  private Dips(Disruptions disruptions, Background background, SortedSet<Long> starts) {
    this.starts = starts;
    this.disruptions = disruptions;
    disruptions.outages().forEach(outage -> outageEnds.put(outage.from(), outage.to()));
    this.background = background.share();
  }

  /** In order, for faults that start at some moments; dips that touch are merged. */
  static List<Dip> of(
      Disruptions disruptions, Background background, SortedSet<Long> starts, long until) {
    List<Dip> dips = new Dips(disruptions, background, starts).losses(starts.first());
    for (Tally.Span outage : disruptions.outages()) {
      boolean ended = outage.to() < until && outage.to() <= disruptions.lastSuccess();
      dips.add(new Dip(outage.from(), ended ? outage.to() : UNENDED, true, 0, 0));
    }
    return merged(dips);
  }

  /** Losses are over once the next bucket is normal, or the outage in which they lie has ended. */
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

  /** A short fault cuts out buckets that are too small to show that the losses have ended. */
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
    return UNENDED;
  }

  /**
   * Where operations wait for a part of the system, such as one shard, the losses end a timeout
   * before it is back. Those that nearly timed out show when that was.
   */
  private long endOfWaits(Bucket degraded, Bucket next) {
    boolean isSameDip = next.from() == degraded.to() && !starts.contains(next.from());
    return Math.max(degraded.waitedUntil(), isSameDip ? next.waitedUntil() : 0);
  }

  private boolean isDegraded(Bucket bucket) {
    long due = bucket.succeeded() + bucket.lost();
    return bucket.lost() > due * background + due * MARGIN
        && (background == 0 || Background.standsOut(bucket.lost(), bucket.succeeded(), background));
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
