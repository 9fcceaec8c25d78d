package dev.faultline.servicelevel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides where one burst of bad operations ends and the next begins. The search for elevated rates
 * counts operations and not time, so it leaves a mild burst in parts, and joins those that only an
 * idle time separates.
 */
final class BurstBoundaries {
  /**
   * A pause lacks this many bad operations. Fewer are missing by chance somewhere in a long burst.
   */
  private static final int MIN_MISSING = 20;

  private final OperationTable table;
  private final IntPredicate isBad;
  private final double steadyRate;
  private final double burstRate;

  /**
   * @param steadyRate the highest share of bad operations that is normal
   * @param minExcess how much higher that share is in a burst
   */
  BurstBoundaries(OperationTable table, IntPredicate isBad, double steadyRate, double minExcess) {
    this.table = table;
    this.isBad = isBad;
    this.steadyRate = steadyRate;
    this.burstRate = steadyRate + minExcess;
  }

  /** Returns the bursts that these parts form. Both are in time order. */
  List<Dip> of(List<Dip> parts) {
    List<Dip> all = new ArrayList<>(parts);
    for (int i = 1; i < parts.size(); i++) {
      Dip previous = parts.get(i - 1);
      Dip next = parts.get(i);
      if (previous.to() < next.from() && !recovers(previous, next)) {
        all.add(new Dip(previous.to(), next.from(), false, 0));
      }
    }
    return Dip.merged(all).stream().flatMap(burst -> splitAtPauses(burst).stream()).toList();
  }

  /**
   * Tests the whole gap, and each window that lasts {@link Dip#BRIEF} and has so many operations
   * that the milder burst would have shown in it. Later faults can raise the rate of the whole gap.
   */
  private boolean recovers(Dip burst, Dip next) {
    long until = next.from();
    if (until - burst.to() >= Dip.BRIEF
        && isBelowBurst(bad(burst.to(), until), all(burst.to(), until))) {
      return true;
    }
    double excess = Math.min(rateIn(burst), rateIn(next)) - steadyRate;
    double needed = Significance.CONCLUSIVE / Math.max(excess, burstRate - steadyRate);
    int limit = table.rowAt(until);
    int end = table.rowAt(burst.to());
    double all = 0;
    double bad = 0;
    for (int first = end; first < limit; first++) {
      long leastEnd = table.scheduled(first) + Dip.BRIEF;
      for (; end < limit && (table.scheduled(end) < leastEnd || end - first < needed); end++) {
        all += table.weight(end);
        bad += badWeight(end);
      }
      if (leastEnd > until || end - first < needed) {
        return false;
      }
      if (bad <= steadyRate * all || isBelowBurst(bad, all)) {
        return true;
      }
      all -= table.weight(first);
      bad -= badWeight(first);
    }
    return false;
  }

  private boolean isBelowBurst(double bad, double all) {
    long expected = Math.round(burstRate * all);
    return Significance.exceedsNoise(expected - Math.round(bad), expected);
  }

  /**
   * Splits a burst where the load fell, and no bad operation was open for far longer than usual.
   */
  private List<Dip> splitAtPauses(Dip burst) {
    int[] rows =
        IntStream.range(table.rowAt(burst.from()), table.rowAt(burst.to())).filter(isBad).toArray();
    List<Dip> bursts = new ArrayList<>();
    long from = burst.from();
    long ended = 0;
    for (int i = 0; i < rows.length; i++) {
      ended = Math.max(ended, table.ended(rows[i]));
      boolean isLast = i == rows.length - 1;
      int next = isLast ? table.rowAt(burst.to()) - 1 : rows[i + 1];
      if (isPause(
          ended,
          next,
          Math.max(spacing(rows, i - MIN_MISSING, i), spacing(rows, i + 1, i + 1 + MIN_MISSING)))) {
        bursts.add(between(from, table.scheduled(rows[i]) + 1));
        from = table.scheduled(next);
      } else if (isLast) {
        bursts.add(between(from, burst.to()));
      }
    }
    return bursts;
  }

  /**
   * Returns whether fewer than half as many operations arrived from a time until a row, as the
   * burst would have had bad ones.
   *
   * @param spacing the mean time between the bad operations nearby, on the side where they are
   *     rarer
   */
  private boolean isPause(long from, int row, long spacing) {
    long length = table.scheduled(row) - from;
    return length >= Math.max(Dip.BRIEF, MIN_MISSING * spacing)
        && 2L * (row - table.rowAt(from)) * spacing < length;
  }

  /** Returns the mean time between some of these rows; 0 if there are fewer than two. */
  private long spacing(int[] rows, int from, int to) {
    int first = Math.max(0, from);
    int last = Math.min(rows.length - 1, to);
    return first < last
        ? (table.scheduled(rows[last]) - table.scheduled(rows[first])) / (last - first)
        : 0;
  }

  private double rateIn(Dip burst) {
    return bad(burst.from(), burst.to()) / all(burst.from(), burst.to());
  }

  private Dip between(long from, long to) {
    return new Dip(from, to, false, table.lost(from, to));
  }

  private double all(long from, long to) {
    return (double) table.count(from, to, row -> true);
  }

  private double bad(long from, long to) {
    return (double) table.count(from, to, isBad);
  }

  private double badWeight(int row) {
    return isBad.test(row) ? table.weight(row) : 0;
  }
}
