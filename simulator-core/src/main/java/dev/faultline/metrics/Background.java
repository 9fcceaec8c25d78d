package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;
import java.util.stream.IntStream;

/** The operations that a system loses without faults, as seen shortly before the first one. */
record Background(long lost, long succeeded) {

  /** Of the many buckets of a run, one may exceed the background by less through chance. */
  private static final double DEVIATIONS_OF_A_BUCKET = 4;

  /** A single test of all of them together needs fewer. */
  private static final double DEVIATIONS_OF_A_STRETCH = 2.5;

  /** So many buckets in a row show what the system can do. */
  private static final int STEADY_BUCKETS = 4;

  /** Without buckets that stand out from the others: a spike must not hide a later loss. */
  static Background of(Disruptions found, long warmUp, long firstFault) {
    Background recent = withoutSpikes(calm(found, warmUp, firstFault));
    // A rare error may be absent from that sample by chance; a frequent one is of the start.
    Background whole = ofWholeCalm(found, warmUp, firstFault);
    return recent.lost == 0 && whole.lost > 0 && whole.share() <= Dips.MARGIN ? whole : recent;
  }

  /** Of all the time from the warm-up on: a larger sample, which may have the system's start. */
  static Background ofWholeCalm(Disruptions found, long warmUp, long firstFault) {
    return withoutSpikes(between(found, warmUp, firstFault));
  }

  private static Background withoutSpikes(List<Background> calm) {
    Background all = sum(calm);
    return sum(calm.stream().filter(each -> !each.isSpikeIn(all)).toList());
  }

  /**
   * Whether the losses before the first fault were those of a system that had not settled: they
   * were falling, or are fewer after the last stretch.
   */
  static boolean isTransient(Disruptions found, long warmUp, long firstFault, long lastStretchEnd) {
    List<Background> calm = calm(found, warmUp, firstFault);
    int half = calm.size() / 2;
    return sum(calm.subList(half, calm.size())).isExceededBy(sum(calm.subList(0, half)), 2)
        || sum(between(found, lastStretchEnd, Long.MAX_VALUE))
            .isExceededBy(of(found, warmUp, firstFault), 2);
  }

  /** Whether it is that of a peak: for some seconds before the first fault, much less was lost. */
  boolean isOfPeak(Disruptions found, long warmUp, long firstFault) {
    List<Background> before = between(found, warmUp, firstFault);
    int tests = before.size() - STEADY_BUCKETS + 1;
    return IntStream.range(0, Math.max(0, tests))
        .anyMatch(i -> sum(before.subList(i, i + STEADY_BUCKETS)).isExceededBy(this, tests));
  }

  /** The first half of the time before the fault has the start of the system. */
  private static List<Background> calm(Disruptions found, long warmUp, long firstFault) {
    List<Background> warm = between(found, Math.max(warmUp, firstFault / 2), firstFault);
    return warm.isEmpty() ? between(found, firstFault / 2, firstFault) : warm;
  }

  private static List<Background> between(Disruptions found, long from, long to) {
    return found.buckets().stream()
        .filter(bucket -> bucket.from() >= from && bucket.to() <= to)
        .map(Background::of)
        .filter(each -> each.due() > 0)
        .toList();
  }

  /** Without the operations that the next fault interrupted, which are counted for that one. */
  static Background of(List<Bucket> buckets) {
    return sum(buckets.stream().map(Background::of).toList());
  }

  private static Background of(Bucket bucket) {
    return new Background(bucket.lost() - bucket.interrupted(), bucket.succeeded());
  }

  private static Background sum(List<Background> parts) {
    return new Background(
        parts.stream().mapToLong(Background::lost).sum(),
        parts.stream().mapToLong(Background::succeeded).sum());
  }

  private boolean isSpikeIn(Background all) {
    Background others = new Background(all.lost - lost, all.succeeded - succeeded);
    return others.due() > 0 && standsOut(lost, succeeded, Math.max(Dips.MARGIN, others.share()));
  }

  private long due() {
    return lost + succeeded;
  }

  double share() {
    return (double) lost / (double) Math.max(1, due());
  }

  /** Whether the losses of a bucket are too many to be a share by chance. */
  static boolean standsOut(long lost, long succeeded, double share) {
    double expected = (double) (lost + succeeded) * share;
    return lost > expected + 1 + DEVIATIONS_OF_A_BUCKET * StrictMath.sqrt(expected * (1 - share));
  }

  /**
   * Whether some buckets together lose more, by a two-proportion z-test.
   *
   * @param tests how many the run makes; the bar rises so that false alarms do not
   */
  boolean isExceededBy(List<Bucket> buckets, int tests) {
    Background later = of(buckets);
    // As for a single bucket, no noise is assumed where none was seen.
    return (lost == 0 && succeeded > 0 && later.lost > Dips.STRAY && later.share() > Dips.MARGIN)
        || isExceededBy(later, tests);
  }

  private boolean isExceededBy(Background later, int tests) {
    if (due() == 0 || later.lost <= Dips.STRAY) {
      return false;
    }
    double pooled = sum(List.of(this, later)).share();
    double variance = pooled * (1 - pooled) * (1 / (double) due() + 1 / (double) later.due());
    double squared = DEVIATIONS_OF_A_STRETCH * DEVIATIONS_OF_A_STRETCH + 2 * StrictMath.log(tests);
    return later.share() - share() > StrictMath.sqrt(squared * variance);
  }
}
