package dev.faultline.history;

import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A latency histogram in virtual nanoseconds, whose size does not grow with the number of
 * operations. The mean and the maximum are exact; quantiles are rounded up.
 */
@API(status = API.Status.STABLE)
public final class Latencies {
  private final Histogram histogram;
  private double sum;
  private long max;

  private Latencies(int significantDigits) {
    histogram = new Histogram(significantDigits);
  }

  /** Returns an empty histogram with quantiles accurate to 0.1 %. */
  public static Latencies fine() {
    return new Latencies(3);
  }

  /** Returns an empty histogram with quantiles accurate to 1 %, in an eighth of the memory. */
  public static Latencies coarse() {
    return new Latencies(2);
  }

  public void add(long nanos) {
    histogram.recordValue(nanos);
    sum += (double) nanos;
    max = Math.max(max, nanos);
  }

  public void addAll(Latencies others) {
    histogram.add(others.histogram);
    sum += others.sum;
    max = Math.max(max, others.max);
  }

  /** Removes all values without releasing memory. */
  public void clear() {
    histogram.reset();
    sum = 0;
    max = 0;
  }

  public long count() {
    return histogram.getTotalCount();
  }

  /** Returns the mean; 0 if the histogram is empty. */
  public long mean() {
    return Math.round(sum / Math.max(1, count()));
  }

  public long max() {
    return max;
  }

  /**
   * Returns the latency at a percentile.
   *
   * @param percent from 0 to 100
   */
  public long percentile(double percent) {
    return Math.min(max, histogram.getValueAtPercentile(percent));
  }

  /** Returns the sum of a function over all latencies, at the histogram's resolution. */
  public double sum(DoubleUnaryOperator function) {
    double total = 0;
    for (HistogramIterationValue step : histogram.recordedValues()) {
      double nanos =
          (double) Math.min(max, histogram.medianEquivalentValue(step.getValueIteratedTo()));
      total += function.applyAsDouble(nanos) * (double) step.getCountAtValueIteratedTo();
    }
    return total;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Latencies that
        && sum == that.sum
        && max == that.max
        && histogram.equals(that.histogram);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(max + count());
  }

  @Override
  public String toString() {
    return count() + " of " + mean() + "ns on average";
  }
}
