package dev.faultline.metrics;

import static dev.faultline.servicelevel.Dip.BRIEF;

import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.FaultObservations;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The runs that show what a fault, given by its index, adds to earlier ones. Each is simulated at
 * most once, and only if it is needed. Faults that begin during another fault or a dip get theirs
 * first.
 */
final class EarlierFaults {
  /** Each costs as much as the run itself, and a generated scenario has hundreds of faults. */
  private static final int MAX_RUNS = 5;

  private final List<FaultSpan> faults;
  private final ServiceLevels levels;
  private final FaultTimeline timeline;
  private final Optional<FaultObservations.Counts> duplicates;

  /** The faults that are compared with a rerun instead of the baseline. */
  private final NavigableSet<Integer> withRerun = new TreeSet<>();

  /** The faults that begin during another fault or a dip, or just after one of another rule. */
  private final NavigableSet<Integer> close = new TreeSet<>();

  private final int lastWithOwnRun;
  private final Map<Integer, Optional<ServiceLevels>> runs = new HashMap<>();

  /** For each fault, the first of those with the same start from which no rerun separates it. */
  private final int[] groups;

  /** Takes the faults in the order in which they were injected. */
  EarlierFaults(
      List<FaultSpan> faults,
      FaultTimeline timeline,
      ServiceLevels levels,
      Optional<FaultObservations.Counts> duplicates) {
    this.faults = faults;
    this.levels = levels;
    this.timeline = timeline;
    this.duplicates = duplicates;
    if (!faults.isEmpty()) {
      chooseReruns();
    }
    lastWithOwnRun = withRerun.stream().limit(MAX_RUNS).reduce(0, Math::max);
    groups = IntStream.range(0, faults.size()).toArray();
    for (int i = 1; i < faults.size(); i++) {
      if (startsWithPrevious(i) && !hasOwnRerun(i)) {
        groups[i] = groups[i - 1];
      }
    }
  }

  private void chooseReruns() {
    List<Integer> separate = new ArrayList<>();
    List<Integer> afterBacklog = new ArrayList<>();
    FaultSpan lastToEnd = faults.getFirst();
    FaultSpan lastWithEffect = lastToEnd;
    long closeUntil = 0;
    for (int i = 1; i < faults.size(); i++) {
      FaultSpan fault = faults.get(i);
      boolean overlaps =
          startsWithPrevious(i) || lastToEnd.spent() > fault.from() || isInDip(fault.from());
      // A repetition of a rule is close only to the faults of other rules before it.
      if (!FaultRule.idOf(fault.id()).equals(FaultRule.idOf(faults.get(i - 1).id()))) {
        closeUntil = lastToEnd.spent() + BRIEF;
      }
      boolean isClose = overlaps || fault.from() < closeUntil;
      boolean differs = lastToEnd.kind() != fault.kind() || lastWithEffect.kind() != fault.kind();
      if ((isClose || differs) && hasBadOperations(fault, levels)) {
        (overlaps ? withRerun : separate).add(i);
        if (isClose) {
          close.add(i);
        }
        lastWithEffect = fault;
      } else if (levels.hasBacklogAt(fault.from())) {
        // Only a rerun shows whether it would have kept growing.
        afterBacklog.add(i);
      }
      lastToEnd = fault.spent() > lastToEnd.spent() ? fault : lastToEnd;
    }
    separate.addAll(afterBacklog);
    separate.stream().limit(Math.max(0, MAX_RUNS - withRerun.size())).forEach(withRerun::add);
  }

  private boolean startsWithPrevious(int fault) {
    return faults.get(fault - 1).from() == faults.get(fault).from();
  }

  /** Returns whether a fault is close to an earlier one, from which no rerun separates it. */
  boolean lacksRerun(int fault) {
    return close.contains(fault) && !hasOwnRerun(fault);
  }

  /**
   * Returns the later faults that begin during a fault's impact period or just after the fault, as
   * far as no rerun separates them from it.
   */
  Stream<Integer> unseparatedAfter(int fault, long until) {
    long end = Math.max(until + 1, faults.get(fault).spent() + BRIEF);
    int separated = nextWithRerun(fault).filter(this::hasOwnRerun).orElse(faults.size());
    return close.subSet(fault, false, separated, false).stream()
        .takeWhile(next -> faults.get(next).from() < end);
  }

  /** Returns the first of the faults that share their figures with this one. */
  int group(int fault) {
    return groups[fault];
  }

  /**
   * Without any until the fault has ended and the next has begun, and without a dip that may be its
   * late effect, there is nothing to attribute.
   *
   * @param withDips the run whose dips count
   */
  private boolean hasBadOperations(FaultSpan fault, ServiceLevels withDips) {

    long from = fault.from();
    long to = timeline.startAfterEndOf(fault);
    return dipEndingAfter(from, withDips)
            .filter(dip -> dip.from() < Math.max(to, fault.spent() + Disruptions.QUIET))
            .isPresent()
        || bad(levels, fault, to) > 0
        || duplicates.filter(all -> all.between(from, to) > 0).isPresent();
  }

  /** Returns whether significantly more operations were lost or slow than without a fault. */
  boolean addsBadOperations(int index) {
    FaultSpan fault = faults.get(index);
    long to = timeline.startAfterEndOf(fault);
    if (bad(levels, fault, to) == 0) {
      return false;
    }
    ServiceLevels with = withoutLater(index);
    ServiceLevels without = before(group(index)).orElseGet(levels::baseline);
    // The background errors of a long period would hide the operations that the fault interrupted.
    return without == levels
        || LongStream.of(fault.from(), to)
            .anyMatch(end -> Significance.exceeds(bad(with, fault, end), bad(without, fault, end)));
  }

  private long bad(ServiceLevels run, FaultSpan fault, long to) {
    long from = fault.from();
    return run.lostWhileOpenAt(0, from) + run.lost(from, to) + levels.slowIn(run, from, to);
  }

  /** Returns the first rerun that has a fault and lacks later ones, or else the run itself. */
  ServiceLevels withoutLater(int fault) {
    return nextWithRerun(fault).filter(this::isExact).flatMap(this::before).orElse(levels);
  }

  /**
   * Returns whether the late duplicates in {@link #withoutLater} are due to a fault. Those between
   * it and the next rerun then have no bad operations.
   */
  boolean ownsLateDuplicates(int index) {
    FaultSpan fault = faults.get(index);
    Optional<Integer> next = nextWithRerun(index).filter(this::hasOwnRerun);

    // The dip of a later fault does not make a harmless one their cause.
    Predicate<FaultSpan> isHarmful = each -> hasBadOperations(each, withoutLater(index));
    if (next.isEmpty()
        || !(index == 0 || isHarmful.test(fault))
        || faults.subList(index + 1, next.get()).stream().anyMatch(isHarmful)) {
      return false;
    }
    // Without a rerun of its own it is compared with the baseline, which lacks earlier faults.
    return withRerun.contains(index)
        || Optional.ofNullable(withRerun.lower(index))
            .flatMap(this::before)
            .filter(run -> run.duplicates().between(fault.from(), Long.MAX_VALUE) > 0)
            .isEmpty();
  }

  Optional<Integer> nextWithRerun(int fault) {
    return Optional.ofNullable(withRerun.higher(fault));
  }

  /** A fault also hits the operations in progress, so its own dip may begin just before it. */
  private boolean isInDip(long time) {
    return dipEndingAfter(time, levels)
        .filter(dip -> levels.objective().isMissedBy(time - dip.from()))
        .isPresent();
  }

  private static Optional<Dip> dipEndingAfter(long time, ServiceLevels run) {
    List<Dip> dips = run.dips();
    int next = BinarySearch.countWhile(dips, dip -> dip.to() <= time);
    return next < dips.size() ? Optional.of(dips.get(next)) : Optional.empty();
  }

  /** Returns whether later faults need reruns, but none has this fault without them. */
  boolean isBeyondLimit(int fault) {
    return fault >= lastWithOwnRun && nextWithRerun(fault).isPresent();
  }

  /** Returns whether a rerun has exactly the faults before this one. */
  boolean hasOwnRerun(int fault) {
    return isExact(fault) && before(fault).isPresent();
  }

  /** Returns whether {@link #before} has all faults before this one. */
  boolean isExact(int fault) {
    return fault <= lastWithOwnRun;
  }

  /**
   * Returns the run without the faults from this one on; empty if the baseline serves instead.
   * Beyond the limit, the last run stands in, which lacks some earlier faults too.
   */
  Optional<ServiceLevels> before(int fault) {
    return withRerun.contains(fault) ? rerun(Math.min(fault, lastWithOwnRun)) : Optional.empty();
  }

  private Optional<ServiceLevels> rerun(int firstOmitted) {
    return runs.computeIfAbsent(firstOmitted, first -> levels.withFaultsBefore(faults.get(first)));
  }
}
