package dev.faultline.servicelevel;

import dev.faultline.values.BinarySearch;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The share of bad operations in the baseline over time, without its start-up. */
final class BaselineRate {
  /** The rate in a period is measured on this many more operations. */
  private static final int MARGIN = 500;

  /** The rate can change after every block of rows. Larger blocks only save time in long runs. */
  private static final int MAX_BLOCK = 50;

  private static final int MIN_BLOCKS = 400;

  private final OperationTable table;

  /** The first row after the start-up. */
  private final int start;

  /** For each row, and for the end, the bad operations and all operations before it. */
  private final double[] badBefore;

  private final double[] allBefore;

  private final double overall;
  private final double lowest;

  /** None, unless this is the rate of a rerun. */
  private final FaultTimeline faults;

  private BaselineRate(OperationTable table, IntPredicate isBad) {
    this.table = table;
    this.start = table.rowAt(table.firstSuccess());
    this.badBefore = new double[table.size() + 1];
    this.allBefore = new double[table.size() + 1];
    for (int row = 0; row < table.size(); row++) {
      badBefore[row + 1] = badBefore[row] + (isBad.test(row) ? table.weight(row) : 0);
      allBefore[row + 1] = allBefore[row] + table.weight(row);
    }
    this.overall = rate(0, table.size());
    this.lowest = lowestSteadyRate(isBad);
    this.faults = new FaultTimeline(List.of(), 0);
  }

  private BaselineRate(BaselineRate rerun, BaselineRate faultFree, FaultTimeline faults) {
    this.table = rerun.table;
    this.start = rerun.start;
    this.badBefore = rerun.badBefore;
    this.allBefore = rerun.allBefore;
    this.overall = faultFree.overall;
    this.lowest = Math.min(rerun.lowest, faultFree.lowest);
    this.faults = faults;
  }

  static BaselineRate of(OperationTable table, IntPredicate isBad) {
    return new BaselineRate(
        table, row -> table.scheduled(row) >= table.firstSuccess() && isBad.test(row));
  }

  /** Counts the bad operations that were scheduled in {@code [from, to]}. */
  long count(long from, long to) {
    return Math.round(badBefore[table.rowAt(to + 1)] - badBefore[table.rowAt(from)]);
  }

  /** Returns the rate of background errors. */
  double overall() {
    return overall;
  }

  /** Returns the lowest rate between two change points, which leaves out significant bursts. */
  double lowest() {
    return lowest;
  }

  /** Returns whether a period is part of {@link #MARGIN} or more good operations in a row. */
  boolean isErrorFreeAround(long from, long to) {
    double bad = badBefore[table.rowAt(from)];
    int first = BinarySearch.countWhile(table.size(), row -> badBefore[row] < bad);
    int end = BinarySearch.countWhile(table.size(), row -> badBefore[row + 1] <= bad);
    return end >= table.rowAt(to + 1) && end - Math.max(first, start) >= MARGIN;
  }

  private double lowestSteadyRate(IntPredicate isBad) {
    int rows = table.size() - start;
    int size = Math.clamp(rows / MIN_BLOCKS, 1, MAX_BLOCK);
    int blocks = Math.ceilDiv(rows, size);
    int[] bounds = new int[blocks + 1];
    Arrays.setAll(bounds, block -> start + Math.min(block * size, rows));
    int[] badRows = new int[blocks + 1];
    for (int block = 0; block < blocks; block++) {
      badRows[block + 1] =
          badRows[block]
              + (int) IntStream.range(bounds[block], bounds[block + 1]).filter(isBad).count();
    }
    ChangePoints.Model model =
        (first, end) ->
            ChangePoints.binomial(badRows[end] - badRows[first], bounds[end] - bounds[first]);
    double penalty = StrictMath.log((1 + blocks) / Significance.LEVEL);
    return ChangePoints.segments(blocks, model, penalty).stream()
        .mapToDouble(segment -> rate(bounds[segment.first()], bounds[segment.end()]))
        .min()
        .orElse(0);
  }

  /** The losses that a rerun's faults cause at other times are no background errors. */
  BaselineRate ofRerun(BaselineRate faultFree, FaultTimeline faults) {
    return new BaselineRate(this, faultFree, faults);
  }

  /** Returns the rate in and around a period. The load may have changed on one side of it. */
  double around(long from, long to) {
    int first = table.rowAt(from);
    int end = table.rowAt(to + 1);
    double around = Math.min(rate(first - MARGIN, end), rate(first, end + MARGIN));
    if (faults.isAnyActiveAt(from)) {
      int since = table.rowAt(faults.changeUpTo(from));
      int until = table.rowAt(faults.changeAfter(to));
      if (exceedsBackground(since, until)) {
        around =
            Math.min(
                rateInFault(Math.max(first - MARGIN, since), end),
                rateInFault(first, Math.min(end + MARGIN, until)));
      }
    }
    return end - first < MARGIN / 10 ? around : Math.max(around, rate(first, end));
  }

  private boolean exceedsBackground(int first, int end) {
    return Significance.exceeds(
        Math.round(badBefore[end] - badBefore[first]),
        (long) Math.ceil(overall * (allBefore[end] - allBefore[first])));
  }

  /** A few operations can lack the errors of a fault by chance, so one is assumed. */
  private double rateInFault(int first, int end) {
    return Math.max(rate(first, end), end - first < MARGIN ? 1.0 / (end - first + 1) : 0);
  }

  private double rate(int first, int end) {
    int from = Math.max(0, first);
    int to = Math.min(table.size(), end);
    return (badBefore[to] - badBefore[from]) / Math.max(1, allBefore[to] - allBefore[from]);
  }
}
