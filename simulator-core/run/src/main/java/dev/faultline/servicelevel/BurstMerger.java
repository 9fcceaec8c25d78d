package dev.faultline.servicelevel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Merges consecutive bursts of bad operations, unless service recovered between them. */
final class BurstMerger {
  private final OperationTable table;
  private final IntPredicate isBad;

  /** An upper estimate of the share of bad operations in normal service. */
  private final double steadyRate;

  BurstMerger(OperationTable table, IntPredicate isBad, double steadyRate) {
    this.table = table;
    this.isBad = isBad;
    this.steadyRate = steadyRate;
  }

  /** Takes and returns bursts in time order. */
  List<Dip> merge(List<Dip> bursts) {
    List<Dip> all = new ArrayList<>(bursts);
    for (int i = 1; i < bursts.size(); i++) {
      Dip previous = bursts.get(i - 1);
      long next = bursts.get(i).from();
      if (previous.to() < next && !recovers(previous, next)) {
        all.add(new Dip(previous.to(), next, false, 0));
      }
    }
    return Dip.merged(all);
  }

  /**
   * Looks for a window at the steady rate that lasts {@link Dip#BRIEF}, and has so many operations
   * that the burst would have shown in it. An average of the whole gap would let later faults hide
   * the recovery.
   */
  private boolean recovers(Dip burst, long until) {
    double needed = Significance.CONCLUSIVE / rateIn(burst);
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
      if (bad <= steadyRate * all) {
        return true;
      }
      all -= table.weight(first);
      bad -= badWeight(first);
    }
    return false;
  }

  private double rateIn(Dip burst) {
    return (double) table.count(burst.from(), burst.to(), isBad)
        / (double) table.count(burst.from(), burst.to(), row -> true);
  }

  private double badWeight(int row) {
    return isBad.test(row) ? table.weight(row) : 0;
  }
}
