package dev.faultline.reports;

import dev.faultline.fault.FaultSpan;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import java.util.ArrayList;
import java.util.List;

/** Computes the background bands that show when faults were active, at pixel resolution. */
final class FaultBands {
  /** The number of concurrent faults that gets the darkest shade; higher numbers look the same. */
  static final int MAX_DEPTH = 3;

  /**
   * Adjacent pixel columns with the same number of active faults.
   *
   * @param from the first column
   * @param to the column after the last one
   * @param depth how many faults were active, 1 to {@link #MAX_DEPTH}
   */
  record Band(int from, int to, int depth) {}

  private FaultBands() {}

  /** Returns disjoint bands from left to right; each fault is at least one pixel wide. */
  static List<Band> of(List<FaultSpan> faults, TimeAxisScale scale) {
    int[] changes = new int[ChartStyle.PLOT_WIDTH + 1];
    for (FaultSpan fault : faults) {
      if (fault.skipped().isEmpty() && fault.from() < scale.end()) {
        int from = Math.min((int) Math.round(scale.pixel(fault.from())), ChartStyle.PLOT_WIDTH - 1);
        int to = (int) Math.round(scale.pixel(fault.spent()));
        changes[from]++;
        changes[Math.max(to, from + 1)]--;
      }
    }
    List<Band> bands = new ArrayList<>();
    int active = 0;
    int since = 0;
    for (int column = 0; column < changes.length; column++) {
      int depth = Math.min(MAX_DEPTH, active);
      active += changes[column];
      if (depth != Math.min(MAX_DEPTH, active)) {
        if (depth > 0) {
          bands.add(new Band(since, column, depth));
        }
        since = column;
      }
    }
    return bands;
  }
}
