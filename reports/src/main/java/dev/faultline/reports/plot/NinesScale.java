package dev.faultline.reports.plot;

import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * An availability scale on which 90 %, 99 % and 99.9 % are equally far apart. 100 % would be
 * infinitely far, so the scale is linear after its last nine.
 *
 * @param first the number of nines at its beginning; 0 for 0 %
 * @param last the number of nines of the last tick before 100 %
 */
public record NinesScale(int first, int last) {
  private static final int MAX_NINES = 7;

  /** The distance from the last tick, such as 99.9 %, to 100 %; one nine is a distance of 1. */
  private static final double LAST_SEGMENT = 0.6;

  /** A tolerance for floating-point error, so that 99.9 % counts as exactly three nines. */
  private static final double EPSILON = 1e-6;

  /** Returns whether a limit, or every value, is too near 100 % to show on a linear scale. */
  public static boolean isPreferable(double least, List<Double> limits) {
    return limits.stream().anyMatch(limit -> limit >= 0.99) || (least >= 0.9 && least < 1);
  }

  /** Returns a scale that covers all these values; {@code NaN} is ignored. */
  public static NinesScale around(DoubleStream shares) {
    double[] nines =
        shares.filter(share -> share < 1).map(share -> count(share) + EPSILON).sorted().toArray();
    if (nines.length == 0) {
      return new NinesScale(1, 3);
    }
    // A limit at the very start of the scale would coincide with the axis line.
    int first = Math.clamp((long) Math.floor(nines[0] - 2 * EPSILON), 0, MAX_NINES - 2);
    return new NinesScale(
        first, Math.clamp((long) nines[nines.length - 1] + 1, first + 2, MAX_NINES));
  }

  private static double count(double share) {
    return -StrictMath.log10(1 - share);
  }

  /** Returns a value's position, from 0 at the start to 1 at 100 %; {@code NaN} is kept. */
  public double at(double share) {
    double missing = (1 - share) * StrictMath.pow(10, last);
    double nines = missing >= 1 ? count(share) : last + LAST_SEGMENT * (1 - missing);
    return Math.max(0, (nines - first) / (last + LAST_SEGMENT - first));
  }

  /** Returns the ticks, whose values are fractions from 0 to 1. */
  public List<AxisTicks.Tick> ticks() {
    List<AxisTicks.Tick> ticks = new ArrayList<>();
    for (int nines = first; nines <= last; nines++) {
      double share = 1 - StrictMath.pow(10, -nines);
      ticks.add(new AxisTicks.Tick(share, label(share)));
    }
    ticks.add(new AxisTicks.Tick(1, label(1)));
    return ticks;
  }

  /** Formats a fraction with all its digits: {@code 99.999 %}. */
  public static String label(double share) {
    return NumberFormats.plain(100 * share) + " %";
  }
}
