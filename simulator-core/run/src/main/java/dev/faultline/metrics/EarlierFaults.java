package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.BinarySearch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The runs that show what a fault adds to earlier ones that are still active, or from which service
 * has not recovered. Each is simulated when it is first needed.
 */
final class EarlierFaults {
  /** Each costs as much as the run itself, and a generated scenario has hundreds of faults. */
  private static final int MAX_RUNS = 5;

  private final ServiceLevels levels;

  private final NavigableSet<Long> overlappingStarts = new TreeSet<>();
  private long lastWithRun;
  private final Map<Long, Optional<ServiceLevels>> runs = new HashMap<>();

  /** Takes the faults in order of their start. */
  EarlierFaults(List<FaultSpan> faults, ServiceLevels levels) {
    this.levels = levels;
    long lastEnd = 0;
    for (int i = 1; i < faults.size(); i++) {
      long start = faults.get(i).from();
      lastEnd = Math.max(lastEnd, faults.get(i - 1).spent());
      if (start > faults.get(i - 1).from() && (lastEnd > start || isInDip(start))) {
        overlappingStarts.add(start);
        lastWithRun = overlappingStarts.size() <= MAX_RUNS ? start : lastWithRun;
      }
    }
  }

  /** A fault also hits the operations in progress, so its own dip may begin just before it. */
  private boolean isInDip(long time) {
    List<Dip> dips = levels.dips();
    int next = BinarySearch.countWhile(dips, dip -> dip.to() <= time);
    return next < dips.size() && levels.objective().isMissedBy(time - dips.get(next).from());
  }

  /** Returns whether {@link #before} has all faults before this start. */
  boolean isExact(long start) {
    return start <= lastWithRun;
  }

  /**
   * Returns the run without the faults from this start on; empty if they overlap no earlier one.
   * Beyond the limit, the last run stands in, which lacks some earlier faults too.
   */
  Optional<ServiceLevels> before(long start) {
    return overlappingStarts.contains(start)
        ? runs.computeIfAbsent(Math.min(start, lastWithRun), levels::withFaultsBefore)
        : Optional.empty();
  }
}
