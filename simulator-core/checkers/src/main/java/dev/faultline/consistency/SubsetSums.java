package dev.faultline.consistency;

import dev.faultline.consistency.CounterHistory.Range;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values that some of a counter's increments can add up to. */
public final class SubsetSums {
  /** The limit on the width of the range, times the number of passes over it. */
  private static final long MAX_WORK_BITS = 1L << 30;

  private static final long MAX_WIDTH = 1L << 24;

  final Range range;

  /** A bit for each sum, from the least on; null beyond the limits, where only the range counts. */
  private final @Nullable BigInteger sums;

  public SubsetSums(List<Long> amounts) {
    range = amounts.stream().map(Range::of).reduce(Range.ZERO, Range::plus);
    long width = range.max() - range.min();
    List<Long> steps = width >= 0 && width <= MAX_WIDTH ? steps(amounts) : null;
    sums = steps != null && width * steps.size() <= MAX_WORK_BITS ? sums(steps) : null;
  }

  /**
   * Returns fewer amounts with the same sums. Leaving out a decrement adds its magnitude to the
   * least sum, and bundles of 1, 2, 4 and so on equal amounts make up any number of them.
   */
  private static List<Long> steps(List<Long> amounts) {
    Map<Long, Long> counts = new TreeMap<>();
    amounts.forEach(amount -> counts.merge(Math.abs(amount), 1L, Long::sum));
    List<Long> steps = new ArrayList<>();
    counts.forEach((magnitude, count) -> {
      for (long bundle = 1, left = count; left > 0; left -= bundle, bundle *= 2) {
        steps.add(magnitude * Math.min(bundle, left));
      }
    });
    return steps;
  }

  private static BigInteger sums(List<Long> steps) {
    BigInteger sums = BigInteger.ONE;
    for (long step : steps) {
      sums = sums.or(sums.shiftLeft((int) step));
    }
    return sums;
  }

  public boolean contains(long value) {
    return range.contains(value) && (sums == null || sums.testBit((int) (value - range.min())));
  }

  /** Returns what a value that is no sum contradicts, to follow "the increments add". */
  public String describeWithout(long value) {
    return "between "
        + range.min()
        + " and "
        + range.max()
        + (range.contains(value) ? ", and never exactly " + value : "");
  }
}
