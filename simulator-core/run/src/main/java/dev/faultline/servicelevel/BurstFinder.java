package dev.faultline.servicelevel;

import dev.faultline.servicelevel.ChangePoints.Segment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Finds the bursts of bad operations in a run, by comparing it with its own best time.
 *
 * <p>The run is divided into segments with a constant load and a constant share of bad operations.
 * Each is judged on its own, so a spike does not affect the verdict on a mild overload or an idle
 * time beside it. A burst is a series of degraded segments.
 */
final class BurstFinder {
  /** At the peak of a burst, this much more of the load is bad than at the best time. */
  static final double MIN_EXCESS_SHARE = 0.1;

  /** A wider margin would hide lasting losses of a fifth of the load, if operations are few. */
  private static final double MAX_MARGIN_FOR_CLUSTERS = 0.05;

  /** The least number of bad operations in a burst. Each of its segments needs half as many. */
  private static final int MIN_BAD = 20;

  /** The last few batches of an overload can fall into the quiet segment after it. */
  private static final int MIN_BAD_BATCHES = 5;

  private final OperationSeries series;
  private final List<Segment> segments;

  /** The highest share of bad operations that the best time may truly have had. */
  private final double highestUsualShare;

  /** Whether bad operations come in clusters even then, as the long waits of a busy queue do. */
  private final boolean hasClusters;

  /** The share of bad operations from which a segment is a burst. */
  private final double limit;

  /** The highest load, in operations per nanosecond, under which that share was clearly lower. */
  private final double sustainedLoad;

  /** Consecutive degraded segments, and the highest share of bad operations in one of them. */
  private record Burst(Segment span, double peak) {
    Burst followedBy(Burst next) {
      return new Burst(new Segment(span.first(), next.span.end()), Math.max(peak, next.peak));
    }
  }

  private BurstFinder(OperationSeries series) {
    this.series = series;
    this.segments = series.byLoadAndOutcome();
    List<Segment> byLoad = series.byLoad();
    Stream<Segment> start =
        starts(segments.getFirst()).filter(first -> series.length(first) >= Dip.BRIEF);
    // Under one load, the best segment may be luck. But the first shows queues before they fill.
    Segment best =
        Stream.concat(byLoad.stream(), start)
            .min(Comparator.comparingDouble(this::highestShare))
            .orElseThrow();
    this.highestUsualShare = highestShare(best);
    this.hasClusters = series.errorOfClusters(best) > series.error(best);
    this.limit = series.share(best) + MIN_EXCESS_SHARE;
    this.sustainedLoad =
        byLoad.stream()
            .filter(segment -> series.length(segment) >= Dip.BRIEF && isClearlyBelowLimit(segment))
            .mapToDouble(this::highestLoad)
            .max()
            .orElse(0);
  }

  /** A good start can be too short for a change point, and yet too long for chance. */
  private Stream<Segment> starts(Segment first) {
    Segment good = series.goodSeries(first).getFirst();
    return series.bad(first) >= MIN_BAD
            && isTooLongForAQueue(good, series.share(series.trimmed(first)))
        ? Stream.of(first, good)
        : Stream.of(first);
  }

  /**
   * Returns the bursts in time order.
   *
   * @param rows the rows that count, in time order
   * @param until the time up to which the table has all operations
   */
  static List<Dip> find(OperationTable table, int[] rows, IntPredicate isBad, long until) {
    return Arrays.stream(rows).filter(isBad).limit(MIN_BAD).count() < MIN_BAD
        ? List.of()
        : new BurstFinder(new OperationSeries(table, rows, isBad, until)).bursts();
  }

  private List<Dip> bursts() {
    List<Burst> bursts = new ArrayList<>();
    long normalSinceBurst = 0;
    for (Segment segment : segments.stream().flatMap(this::splitAtRecoveries).toList()) {
      if (isWorseThanUsual(segment) && !isClearlyBelowLimit(segment) && !mayBeClusters(segment)) {
        Segment span = series.trimmed(segment);
        Burst burst = new Burst(span, series.share(span));
        boolean continues = !bursts.isEmpty() && normalSinceBurst < Dip.BRIEF;
        bursts.add(continues ? bursts.removeLast().followedBy(burst) : burst);
        normalSinceBurst = 0;
      } else if (series.share(segment) < limit || !exceedsUsualShare(segment)) {
        normalSinceBurst += series.length(segment);
      } else {
        // Too little evidence of a burst is no evidence of a recovery.
        normalSinceBurst = Math.max(normalSinceBurst, series.longestWithoutBad(segment));
      }
    }
    boolean endsNormally = normalSinceBurst > 0;
    return bursts.stream()
        .filter(burst -> burst.peak() >= limit && series.bad(burst.span()) >= MIN_BAD)
        .map(burst -> series.dip(burst.span(), endsNormally || !burst.equals(bursts.getLast())))
        .toList();
  }

  /** Makes each recovery within a segment a segment of its own. */
  private Stream<Segment> splitAtRecoveries(Segment segment) {
    if (series.bad(segment) == 0) {
      return Stream.of(segment);
    }
    double share = series.share(series.trimmed(segment));
    List<Segment> parts = new ArrayList<>();
    int first = segment.first();
    for (Segment good : series.goodSeries(segment)) {
      if (series.length(good) >= Dip.BRIEF && isRecovery(good, segment, share)) {
        parts.addAll(List.of(new Segment(first, good.first()), good));
        first = good.end();
      }
    }
    parts.add(new Segment(first, segment.end()));
    return parts.stream().filter(part -> part.size() > 0);
  }

  /**
   * An overloaded queue can have room for a while by chance. So unless the system sustains the load
   * at another time, only a much longer series of good operations at either end is a recovery.
   */
  private boolean isRecovery(Segment good, Segment whole, double share) {
    if (load(whole) <= sustainedLoad) {
      return series.trials(good) * share >= Significance.CONCLUSIVE;
    }
    return (good.first() == whole.first() || good.end() == whole.end())
        && isTooLongForAQueue(good, share);
  }

  private boolean isTooLongForAQueue(Segment good, double share) {
    return series.trials(good) * share >= OperationSeries.DISPERSION * Significance.CONCLUSIVE;
  }

  private boolean isWorseThanUsual(Segment segment) {
    double share = series.share(segment);
    int all = (int) Math.ceil(series.trials(segment));
    int bad = (int) Math.round(share * all);
    return series.bad(segment) >= MIN_BAD / 2
        && series.trials(segment) * series.bad(segment) / segment.size() >= MIN_BAD_BATCHES
        && exceedsUsualShare(segment)
        && Significance.logLikelihoodRatio(bad, all - bad, highestUsualShare)
            >= Significance.CONCLUSIVE;
  }

  private boolean exceedsUsualShare(Segment segment) {
    return series.share(segment) - (hasClusters ? series.errorOfClusters(segment) : 0)
        > highestUsualShare;
  }

  /**
   * A short queue loses operations in clusters, which the best time can lack by chance. So under a
   * load that the system sustains, a share near the limit must exceed the limit significantly.
   */
  private boolean mayBeClusters(Segment segment) {
    double margin = Math.min(series.errorOfClusters(segment), MAX_MARGIN_FOR_CLUSTERS);
    return lowestLoad(segment) <= sustainedLoad && series.share(segment) < limit + margin;
  }

  private boolean isClearlyBelowLimit(Segment segment) {
    return series.share(segment) + series.error(segment) < limit;
  }

  /** Returns the highest true share that chance could have shown as that of a segment. */
  private double highestShare(Segment segment) {
    return series.share(segment) + Math.max(series.error(segment), series.errorOfClusters(segment));
  }

  private double load(Segment segment) {
    return segment.size() / (double) series.length(segment);
  }

  private double highestLoad(Segment segment) {
    return load(segment) * (1 + relativeErrorOfLoad(segment));
  }

  private double lowestLoad(Segment segment) {
    return load(segment) * (1 - relativeErrorOfLoad(segment));
  }

  private double relativeErrorOfLoad(Segment segment) {
    return Significance.Z_SCORE / StrictMath.sqrt(series.trials(segment));
  }
}
