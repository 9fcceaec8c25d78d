package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Symptoms;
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
 * The runs that show what a fault adds to earlier ones that are still active, have only just ended,
 * or from which service has not recovered. Each is simulated when it is first needed.
 */
final class EarlierFaults {
  /** Each costs as much as the run itself, and a generated scenario has hundreds of faults. */
  private static final int MAX_RUNS = 5;

  /** Service that is normal for less than this has not shown that it recovered. */
  static final long BRIEF = 1_000_000_000;

  private final ServiceLevels levels;
  private final Optional<Symptoms.Counts> duplicates;

  private final NavigableSet<Long> overlappingStarts = new TreeSet<>();
  private final long lastWithRun;
  private final Map<Long, Optional<ServiceLevels>> runs = new HashMap<>();

  /** Takes the faults in order of their start. */
  EarlierFaults(
      List<FaultSpan> faults, ServiceLevels levels, Optional<Symptoms.Counts> duplicates) {
    this.levels = levels;
    this.duplicates = duplicates;
    NavigableSet<Long> closeStarts = new TreeSet<>();
    FaultSpan lastToEnd = faults.getFirst();
    int earlier = 0;
    for (FaultSpan fault : faults) {
      long start = fault.from();
      for (; faults.get(earlier).from() < start; earlier++) {
        lastToEnd =
            faults.get(earlier).spent() > lastToEnd.spent() ? faults.get(earlier) : lastToEnd;
      }
      boolean overlaps = lastToEnd.spent() > start || (earlier > 0 && isInDip(start));
      // A repetition is as likely a cause as the fault before it.
      boolean isClose =
          lastToEnd.spent() > start - BRIEF && lastToEnd.effectKind() != fault.effectKind();
      if (earlier > 0 && (overlaps || isClose) && hasBadOperations(fault)) {
        (overlaps ? overlappingStarts : closeStarts).add(start);
      }
    }
    closeStarts.stream()
        .limit(Math.max(0, MAX_RUNS - overlappingStarts.size()))
        .forEach(overlappingStarts::add);
    lastWithRun = overlappingStarts.stream().limit(MAX_RUNS).reduce(0L, Math::max);
  }

  /**
   * Without any until the fault has ended and the next has begun, and without a dip that may be its
   * late effect, there is nothing to attribute.
   */
  private boolean hasBadOperations(FaultSpan fault) {
    long from = fault.from();
    long to = levels.faults().startAfter(Math.max(from, fault.spent() - 1));
    return dipEndingAfter(from)
            .filter(dip -> dip.from() < Math.max(to, fault.spent() + Disruptions.QUIET))
            .isPresent()
        || levels.lostWhileOpenAt(0, from) + levels.lost(from, to) > 0
        || levels.slow(from, to) > 0
        || duplicates.filter(all -> all.between(from, to) > 0).isPresent();
  }

  /** Returns the first later start that has its own rerun, or else the largest time. */
  long nextRerun(long start) {
    Long next = overlappingStarts.higher(start);
    return next != null && isExact(next) ? next : Long.MAX_VALUE;
  }

  /** A fault also hits the operations in progress, so its own dip may begin just before it. */
  private boolean isInDip(long time) {
    return dipEndingAfter(time)
        .filter(dip -> levels.objective().isMissedBy(time - dip.from()))
        .isPresent();
  }

  private Optional<Dip> dipEndingAfter(long time) {
    List<Dip> dips = levels.dips();
    int next = BinarySearch.countWhile(dips, dip -> dip.to() <= time);
    return next < dips.size() ? Optional.of(dips.get(next)) : Optional.empty();
  }

  /** Returns whether later faults overlap, but no rerun has this start without them. */
  boolean isBeyondLimit(long start) {
    return start >= lastWithRun && overlappingStarts.higher(start) != null;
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
