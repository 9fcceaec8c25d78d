package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Symptoms;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import dev.faultline.values.BinarySearch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The runs that show what a fault adds to earlier ones. Each is simulated when it is first needed.
 * Faults that begin during another fault or a dip get theirs first.
 */
final class EarlierFaults {
  /** Each costs as much as the run itself, and a generated scenario has hundreds of faults. */
  private static final int MAX_RUNS = 5;

  /** Service that is normal for less than this has not shown that it recovered. */
  static final long BRIEF = 1_000_000_000;

  private final ServiceLevels levels;
  private final Optional<Symptoms.Counts> duplicates;

  /** The starts of the faults that are compared with a rerun instead of the baseline. */
  private final NavigableSet<Long> rerunStarts = new TreeSet<>();

  private final long lastWithRun;
  private final Map<Long, Optional<ServiceLevels>> runs = new HashMap<>();

  /** Takes the faults in order of their start. */
  EarlierFaults(
      List<FaultSpan> faults, ServiceLevels levels, Optional<Symptoms.Counts> duplicates) {
    this.levels = levels;
    this.duplicates = duplicates;
    NavigableSet<Long> laterStarts = new TreeSet<>();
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
      boolean differs = lastToEnd.effectKind() != fault.effectKind();
      if (earlier > 0 && (overlaps || differs) && hasBadOperations(fault)) {
        (overlaps ? rerunStarts : laterStarts).add(start);
      }
    }
    laterStarts.stream()
        .limit(Math.max(0, MAX_RUNS - rerunStarts.size()))
        .forEach(rerunStarts::add);
    lastWithRun = rerunStarts.stream().limit(MAX_RUNS).reduce(0L, Math::max);
  }

  /**
   * Without any until the fault has ended and the next has begun, and without a dip that may be its
   * late effect, there is nothing to attribute.
   */
  private boolean hasBadOperations(FaultSpan fault) {
    long from = fault.from();
    long to = nextStart(fault);
    return dipEndingAfter(from)
            .filter(dip -> dip.from() < Math.max(to, fault.spent() + Disruptions.QUIET))
            .isPresent()
        || bad(levels, fault, to) > 0
        || duplicates.filter(all -> all.between(from, to) > 0).isPresent();
  }

  private long nextStart(FaultSpan fault) {
    return levels.faults().startAfter(Math.max(fault.from(), fault.spent() - 1));
  }

  /** Returns whether significantly more operations were lost or slow than without a fault. */
  boolean addsBadOperations(FaultSpan fault) {
    long to = nextStart(fault);
    if (bad(levels, fault, to) == 0) {
      return false;
    }
    long next = nextRerun(fault.from());
    ServiceLevels with = next < to ? before(next).orElse(levels) : levels;
    ServiceLevels without = before(fault.from()).orElseGet(levels::baseline);
    return without == levels || Significance.exceeds(bad(with, fault, to), bad(without, fault, to));
  }

  private long bad(ServiceLevels run, FaultSpan fault, long to) {
    long from = fault.from();
    return run.lostWhileOpenAt(0, from) + run.lost(from, to) + levels.slowIn(run, from, to);
  }

  /** Returns the first later start that has its own rerun, or else the largest time. */
  long nextRerun(long start) {
    Long next = rerunStarts.higher(start);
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

  /** Returns whether later faults need reruns, but none has this start without them. */
  boolean isBeyondLimit(long start) {
    return start >= lastWithRun && rerunStarts.higher(start) != null;
  }

  /** Returns whether {@link #before} has all faults before this start. */
  boolean isExact(long start) {
    return start <= lastWithRun;
  }

  /**
   * Returns the run without the faults from this start on; empty if the baseline serves instead.
   * Beyond the limit, the last run stands in, which lacks some earlier faults too.
   */
  Optional<ServiceLevels> before(long start) {
    return rerunStarts.contains(start)
        ? runs.computeIfAbsent(Math.min(start, lastWithRun), levels::withFaultsBefore)
        : Optional.empty();
  }
}
