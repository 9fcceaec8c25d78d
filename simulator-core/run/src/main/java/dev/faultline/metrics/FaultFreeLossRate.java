package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;
import java.util.stream.IntStream;

/** The share of operations that a system loses without any fault, as a sample of two counts. */
record FaultFreeLossRate(long lost, long succeeded) {

  /** The z-score at which one time bucket's losses are significant; high, as a run has many. */
  private static final double BUCKET_Z_SCORE = 4;

  /** The z-score above which the pooled losses of many time buckets are significant. */
  private static final double POOLED_Z_SCORE = 2.5;

  /** The number of consecutive time buckets whose loss rate is taken as a steady state. */
  private static final int STEADY_BUCKETS = 4;

  /**
   * Measures the loss rate shortly before the first fault. Time buckets with unusually many losses
   * are left out, because they could hide a later loss.
   */
  static FaultFreeLossRate of(Disruptions found, long warmUp, long firstFault) {
    FaultFreeLossRate recent = withoutSpikes(beforeFaults(found, warmUp, firstFault));
    // The recent sample may miss a rare error by chance; a frequent one is a start-up effect.
    FaultFreeLossRate whole = ofWholeBaseline(found, warmUp, firstFault);
    return recent.lost == 0 && whole.lost > 0 && whole.share() <= ServiceDipFinder.MARGIN
        ? whole
        : recent;
  }

  /**
   * Measures the loss rate from the end of the warm-up to the first fault. This sample is larger,
   * but may include start-up errors.
   */
  static FaultFreeLossRate ofWholeBaseline(Disruptions found, long warmUp, long firstFault) {
    return withoutSpikes(between(found, warmUp, firstFault));
  }

  private static FaultFreeLossRate withoutSpikes(List<FaultFreeLossRate> beforeFaults) {
    FaultFreeLossRate all = sum(beforeFaults);
    return sum(beforeFaults.stream().filter(each -> !each.isSpikeIn(all)).toList());
  }

  /**
   * Returns whether the losses before the first fault were a start-up transient: they were falling,
   * or are lower after the last fault's impact period.
   */
  static boolean isTransient(Disruptions found, long warmUp, long firstFault, long lastPeriodEnd) {
    List<FaultFreeLossRate> beforeFaults = beforeFaults(found, warmUp, firstFault);
    int half = beforeFaults.size() / 2;
    return sum(beforeFaults.subList(half, beforeFaults.size()))
            .isExceededBy(sum(beforeFaults.subList(0, half)), 2)
        || sum(between(found, lastPeriodEnd, Long.MAX_VALUE))
            .isExceededBy(of(found, warmUp, firstFault), 2);
  }

  /**
   * Returns whether this loss rate is a temporary peak: some consecutive time buckets before the
   * first fault had a significantly lower rate.
   */
  boolean isPeak(Disruptions found, long warmUp, long firstFault) {
    List<FaultFreeLossRate> before = between(found, warmUp, firstFault);
    int tests = before.size() - STEADY_BUCKETS + 1;
    return IntStream.range(0, Math.max(0, tests))
        .anyMatch(i -> sum(before.subList(i, i + STEADY_BUCKETS)).isExceededBy(this, tests));
  }

  /** Returns the loss rate per bucket in the later half before the first fault, past start-up. */
  private static List<FaultFreeLossRate> beforeFaults(
      Disruptions found, long warmUp, long firstFault) {
    List<FaultFreeLossRate> warm = between(found, Math.max(warmUp, firstFault / 2), firstFault);
    return warm.isEmpty() ? between(found, firstFault / 2, firstFault) : warm;
  }

  private static List<FaultFreeLossRate> between(Disruptions found, long from, long to) {
    return found.buckets().stream()
        .filter(bucket -> bucket.from() >= from && bucket.to() <= to)
        .map(FaultFreeLossRate::of)
        .filter(each -> each.due() > 0)
        .toList();
  }

  /**
   * Sums the lost and the successful operations of these time buckets. Operations that the next
   * fault interrupted are left out, because they count for that fault.
   */
  static FaultFreeLossRate of(List<Bucket> buckets) {
    return sum(buckets.stream().map(FaultFreeLossRate::of).toList());
  }

  private static FaultFreeLossRate of(Bucket bucket) {
    return new FaultFreeLossRate(bucket.lost() - bucket.interrupted(), bucket.succeeded());
  }

  private static FaultFreeLossRate sum(List<FaultFreeLossRate> parts) {
    return new FaultFreeLossRate(
        parts.stream().mapToLong(FaultFreeLossRate::lost).sum(),
        parts.stream().mapToLong(FaultFreeLossRate::succeeded).sum());
  }

  private boolean isSpikeIn(FaultFreeLossRate all) {
    FaultFreeLossRate others = new FaultFreeLossRate(all.lost - lost, all.succeeded - succeeded);
    return others.due() > 0
        && isOutlier(lost, succeeded, Math.max(ServiceDipFinder.MARGIN, others.share()));
  }

  private long due() {
    return lost + succeeded;
  }

  double share() {
    return (double) lost / (double) Math.max(1, due());
  }

  /** Returns whether a time bucket lost significantly more than the expected {@code share}. */
  static boolean isOutlier(long lost, long succeeded, double share) {
    double expected = (double) (lost + succeeded) * share;
    return lost > expected + 1 + BUCKET_Z_SCORE * StrictMath.sqrt(expected * (1 - share));
  }

  /**
   * Returns whether these time buckets together have a significantly higher loss rate than this
   * one, by a two-proportion z-test.
   *
   * @param tests the number of tests in the run, for a multiple-comparison correction
   */
  boolean isExceededBy(List<Bucket> buckets, int tests) {
    FaultFreeLossRate later = of(buckets);
    // As for a single bucket, no noise is assumed where none was seen.
    return (lost == 0
            && succeeded > 0
            && later.lost > ServiceDipFinder.STRAY
            && later.share() > ServiceDipFinder.MARGIN)
        || isExceededBy(later, tests);
  }

  private boolean isExceededBy(FaultFreeLossRate later, int tests) {
    if (due() == 0 || later.lost <= ServiceDipFinder.STRAY) {
      return false;
    }
    double pooled = sum(List.of(this, later)).share();
    double variance = pooled * (1 - pooled) * (1 / (double) due() + 1 / (double) later.due());
    double squared = POOLED_Z_SCORE * POOLED_Z_SCORE + 2 * StrictMath.log(tests);
    return later.share() - share() > StrictMath.sqrt(squared * variance);
  }
}
