package dev.faultline.history;

import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * How long some operations took, in virtual nanoseconds, in a space that does not grow with their
 * number. The mean and the longest are exact; quantiles are rounded up.
 */
@API(status = API.Status.STABLE)
public final class Latencies {
  private final Histogram histogram;
  private double sum;
  private long max;

  private Latencies(int significantDigits) {
    histogram = new Histogram(significantDigits);
  }

  /** None yet; quantiles will be right to 0.1 %. */
  public static Latencies fine() {
    return new Latencies(3);
  }

  /** None yet; quantiles will be right to 1 %, in an eighth of the space. */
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

  /** Forgets all, and keeps the space. */
  public void clear() {
    histogram.reset();
    sum = 0;
    max = 0;
  }

  public long count() {
    return histogram.getTotalCount();
  }

  /** The mean; 0 of none. */
  public long mean() {
    return Math.round(sum / Math.max(1, count()));
  }

  public long max() {
    return max;
  }

  /**
   * So many of a hundred took no longer.
   *
   * @param percent from 0 to 100
   */
  public long percentile(double percent) {
    return Math.min(max, histogram.getValueAtPercentile(percent));
  }

  /** The sum of a function of each of them, as far as they are known. */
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
