package dev.faultline.reports;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * A scale on which 90 %, 99 % and 99.9 % are equally far apart. 100 % would be infinitely far, so
 * the scale is linear after its last nine.
 *
 * @param first the number of nines at its beginning; 0 for 0 %
 * @param last the number of nines of the last tick before 100 %
 */
record Nines(int first, int last) {
  private static final int MOST = 7;

  /** From the last nine to 100 %, in nines. */
  private static final double REST = 0.6;

  /** Keeps 99.9 % at three nines in spite of rounding. */
  private static final double EPSILON = 1e-6;

  /** Would a linear scale hide what matters: a limit near 100 %, or shares that are all near it? */
  static boolean suits(double least, List<Double> limits) {
    return limits.stream().anyMatch(limit -> limit >= 0.99) || (least >= 0.9 && least < 1);
  }

  /** The scale that has all these shares, limits included; {@code NaN} is ignored. */
  static Nines around(DoubleStream shares) {
    double[] nines =
        shares.filter(share -> share < 1).map(share -> count(share) + EPSILON).sorted().toArray();
    if (nines.length == 0) {
      return new Nines(1, 3);
    }
    // A limit at the very beginning would lie on the axis.
    int first = Math.clamp((long) Math.floor(nines[0] - 2 * EPSILON), 0, MOST - 2);
    return new Nines(first, Math.clamp((long) nines[nines.length - 1] + 1, first + 2, MOST));
  }

  private static double count(double share) {
    return -StrictMath.log10(1 - share);
  }

  /** Where a share lies, from 0 at the beginning to 1 at 100 %; {@code NaN} stays. */
  double at(double share) {
    double missing = (1 - share) * StrictMath.pow(10, last);
    double nines = missing >= 1 ? count(share) : last + REST * (1 - missing);
    return Math.max(0, (nines - first) / (last + REST - first));
  }

  /** Their values are shares. */
  List<Ticks.Tick> ticks() {
    List<Ticks.Tick> ticks = new ArrayList<>();
    for (int nines = first; nines <= last; nines++) {
      double share = 1 - StrictMath.pow(10, -nines);
      ticks.add(new Ticks.Tick(share, label(share)));
    }
    ticks.add(new Ticks.Tick(1, label(1)));
    return ticks;
  }

  /** With all its digits: {@code 99.999 %}. */
  static String label(double share) {
    return Units.plain(100 * share) + " %";
  }
}
