package dev.faultline.protocols.services.monitoring;

import java.util.ArrayList;
import java.util.List;

/**
 * The increases of a job's counters, summed in buckets by the time of the earlier of the two
 * samples. A window then has exactly the increases between samples that are both inside it, as with
 * Prometheus' {@code increase} before its extrapolation.
 */
final class CounterHistory {

  private final long originNanos;
  private final long bucketNanos;
  private final int counters;

  /** For each bucket, the totals of all buckets up to and including it. */
  private final List<long[]> cumulative = new ArrayList<>();

  /** Creates a history; each window must start at {@code originNanos} plus some whole buckets. */
  CounterHistory(long originNanos, long bucketNanos, int counters) {
    this.originNanos = originNanos;
    this.bucketNanos = bucketNanos;
    this.counters = counters;
    cumulative.add(new long[counters]);
  }

  void add(long earlierSampleNanos, long[] increases) {
    int bucket =
        Math.max(1, Math.toIntExact(Math.ceilDiv(earlierSampleNanos - originNanos, bucketNanos)));
    while (cumulative.size() <= bucket) {
      cumulative.add(cumulative.getLast().clone());
    }
    for (long[] totals : cumulative.subList(bucket, cumulative.size())) {
      for (int i = 0; i < counters; i++) {
        totals[i] += increases[i];
      }
    }
  }

  /** Returns the increase of a counter over the samples after a time. */
  long increaseAfter(long nanos, int counter) {
    int before =
        Math.clamp(Math.floorDiv(nanos - originNanos, bucketNanos), 0, cumulative.size() - 1);
    return cumulative.getLast()[counter] - cumulative.get(before)[counter];
  }
}
