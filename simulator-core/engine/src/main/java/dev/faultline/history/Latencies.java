package dev.faultline.history;

import java.util.Arrays;
import java.util.function.DoubleUnaryOperator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.jspecify.annotations.Nullable;

/**
 * A latency histogram in virtual nanoseconds, of bounded size. The mean and the maximum are exact;
 * quantiles are rounded up, except by {@link #exactPercentile}.
 */
public final class Latencies {
  /**
   * Up to this many latencies are only listed. Most runs of a campaign are short and read no
   * quantile, and a histogram of nanoseconds takes up to 200 kB however few values it holds.
   */
  private static final int MAX_LISTED = 2048;

  /** Up to this many latencies, in 8 MB, stay listed for {@link #exactPercentile}. */
  private static final int MAX_EXACT = 1 << 20;

  private static final long[] NONE = {};

  private final int significantDigits;
  private final boolean keepsValues;

  /**
   * If it has at least {@link #count} elements, the first ones are all the latencies. Otherwise it
   * is empty, and {@link #histogram} exists.
   */
  private long[] listed = NONE;

  private @Nullable Histogram histogram;
  private long count;
  private double sum;
  private long max;

  private Latencies(int significantDigits, boolean keepsValues) {
    this.significantDigits = significantDigits;
    this.keepsValues = keepsValues;
  }

  /** Returns an empty histogram with quantiles accurate to 0.1 %. */
  public static Latencies fine() {
    return new Latencies(3, false);
  }

  /** Like {@link #fine}, but {@link #exactPercentile} is exact for up to a million latencies. */
  public static Latencies exact() {
    return new Latencies(3, true);
  }

  /** Returns an empty histogram with quantiles accurate to 1 %, in an eighth of the memory. */
  public static Latencies coarse() {
    return new Latencies(2, false);
  }

  public void add(long nanos) {
    if (histogram == null && (count == MAX_LISTED || nanos < 0)) {
      histogram = histogram();
    }
    if (histogram != null) {
      histogram.recordValue(nanos); // which rejects a negative value
    }
    if (makeRoom(1)) {
      listed[(int) count] = nanos;
    }
    count++;
    sum += (double) nanos;
    max = Math.max(max, nanos);
  }

  /** Returns whether so many more latencies can be listed, and drops the list if not. */
  private boolean makeRoom(long more) {
    long limit = keepsValues ? MAX_EXACT : histogram == null ? MAX_LISTED : 0;
    if (!isListed() || count + more > limit) {
      listed = NONE;
      return false;
    }
    if (count + more > listed.length) {
      listed = Arrays.copyOf(listed, (int) Math.clamp(2 * count + 16, count + more, limit));
    }
    return true;
  }

  private boolean isListed() {
    return listed.length >= count;
  }

  public void addAll(Latencies others) {
    histogram = histogram();
    histogram.add(others.histogram());
    if (!others.isListed()) {
      listed = NONE;
    } else if (makeRoom(others.count)) {
      System.arraycopy(others.listed, 0, listed, (int) count, (int) others.count);
    }
    count += others.count;
    sum += others.sum;
    max = Math.max(max, others.max);
  }

  /** Removes all values without releasing memory. */
  public void clear() {
    if (histogram != null) {
      histogram.reset();
    }
    count = 0;
    sum = 0;
    max = 0;
  }

  public long count() {
    return count;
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
    boolean isShort = histogram == null && count > 0 && percent > 0;
    return Math.min(
        max,
        isShort
            ? endOfBucket(exactPercentile(percent))
            : histogram().getValueAtPercentile(percent));
  }

  /**
   * Returns the latency at a percentile by its rank, or {@link #percentile} if there are too many
   * latencies. It sorts them all.
   */
  public long exactPercentile(double percent) {
    if (count == 0 || !isListed()) {
      return percentile(percent);
    }
    long[] sorted = Arrays.copyOf(listed, (int) count);
    Arrays.sort(sorted);
    double rank = Math.ceil(Math.min(Math.nextDown(percent), 100) * (double) count / 100);
    return sorted[Math.max(1, (int) rank) - 1];
  }

  /** Returns what a histogram would for a value, without building and scanning its buckets. */
  private long endOfBucket(long value) {
    // A bucket has the values with the same leading bits: 11 for three digits, and 8 for two.
    int leadingBits = significantDigits == 3 ? 11 : 8;
    int otherBits = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(value) - leadingBits);
    return value | ((1L << otherBits) - 1);
  }

  /** Returns the sum of a function over all latencies, at the histogram's resolution. */
  public double sum(DoubleUnaryOperator function) {
    Histogram all = histogram();
    double total = 0;
    for (HistogramIterationValue step : all.recordedValues()) {
      double nanos = (double) Math.min(max, all.medianEquivalentValue(step.getValueIteratedTo()));
      total += function.applyAsDouble(nanos) * (double) step.getCountAtValueIteratedTo();
    }
    return total;
  }

  /** Returns the histogram, or a temporary one: reads change nothing, so threads can share them. */
  private Histogram histogram() {
    if (histogram != null) {
      return histogram;
    }
    Histogram built = new Histogram(Math.max(2, max), significantDigits);
    built.setAutoResize(true);
    for (int i = 0; i < count; i++) {
      built.recordValue(listed[i]);
    }
    return built;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Latencies that
        && sum == that.sum
        && max == that.max
        && histogram().equals(that.histogram());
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
