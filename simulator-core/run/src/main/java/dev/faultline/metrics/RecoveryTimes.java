package dev.faultline.metrics;

import static dev.faultline.servicelevel.Dip.BRIEF;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.FaultTimeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Times the recovery from each fault, given by its index, by the dips that belong to it. */
final class RecoveryTimes {
  /**
   * A first dip that begins this long after its fault is not the immediate effect of that fault.
   */
  private static final long LATE_DIP = 5_000_000_000L;

  private final List<FaultSpan> faults;
  private final FaultTimeline timeline;
  private final DipAttribution dips;
  private final long planned;

  /** For each start, whether none of the faults that start then has a dip. */
  private final Map<Long, Boolean> startsWithoutDip = new HashMap<>();

  /**
   * Takes the timeline of all faults, also the harmless ones.
   *
   * @param planned the planned end of the fault phase
   */
  RecoveryTimes(List<FaultSpan> faults, FaultTimeline timeline, DipAttribution dips, long planned) {
    this.faults = faults;
    this.timeline = timeline;
    this.dips = dips;
    this.planned = planned;
    for (int i = 0; i < faults.size(); i++) {
      startsWithoutDip.merge(faults.get(i).from(), dips.dipsOf(i).isEmpty(), Boolean::logicalAnd);
    }
  }

  /**
   * Returns when the first fault starts after one has ended, or else when the fault phase ends. A
   * fault within its dips that has none of its own does not count.
   */
  long nextFault(int index) {
    long next = timeline.startAfterEndOf(faults.get(index));
    while (dips.endOf(index) > next && startsWithoutDip.getOrDefault(next, false)) {
      next = timeline.startAfter(next);
    }
    return next;
  }

  /** Returns when a fault has ended and its last dip is over, at the latest with the next fault. */
  long end(int fault) {
    return Math.min(nextFault(fault), Math.max(faults.get(fault).spent(), dips.endOf(fault)));
  }

  /** Returns the longest time from a cause to the end of its dip, up to the next fault. */
  TimeSinceFault of(int fault) {
    return of(fault, nextFault(fault));
  }

  /** Like {@link #of(int)}, but waits until the given time. */
  TimeSinceFault of(int fault, long next) {
    List<Dip> own = dips.dipsOf(fault);
    if (own.isEmpty()) {
      return TimeSinceFault.NO_DIP;
    }
    long longest =
        timed(fault, next).stream().mapToLong(TimedDip::timeToRecover).max().orElseThrow();
    if (own.getLast().to() < next) {
      return TimeSinceFault.took(longest);
    }
    return new TimeSinceFault(
        next == planned ? TimeSinceFault.Kind.NEVER : TimeSinceFault.Kind.CUT_SHORT, longest);
  }

  /**
   * Returns the dips of a fault, each with the time from which it counts, as far as they last until
   * the given time.
   */
  List<TimedDip> timed(int fault, long next) {
    List<Dip> own = dips.dipsOf(fault);
    List<TimedDip> timed = new ArrayList<>();
    long cause = Long.MIN_VALUE;
    for (int i = 0; i < own.size(); i++) {
      Dip dip = own.get(i);
      if (mayBeNoise(faults.get(fault), own, i)) {
        cause = dip.from();
      } else if (i == 0 || !continues(own.get(i - 1), dip)) {
        cause = Math.max(cause, cause(faults.get(fault), own, i));
      }
      timed.add(new TimedDip(dip.from(), Math.min(dip.to(), next), cause));
    }
    return timed;
  }

  /**
   * In a noisy run, any fault moves the system's own short outages to other times, where they look
   * like its dips. So a dip that follows normal service is timed from its own start.
   */
  private boolean mayBeNoise(FaultSpan fault, List<Dip> own, int index) {
    long start = own.get(index).from();
    boolean followsNormalService =
        index == 0
            ? start - Math.max(fault.from(), dips.levels().startUpEnd()) >= LATE_DIP
            : start - own.get(index - 1).to() >= BRIEF;
    return followsNormalService && dips.levels().isNoisy();
  }

  /** The operations that were in flight can end between two dips before any new one succeeds. */
  private boolean continues(Dip previous, Dip dip) {
    long gap = dip.from() - previous.to();
    return gap < BRIEF
        && !dips.levels().objective().isMissedBy(gap)
        && dips.levels().faults().changeUpTo(dip.from()) <= previous.to();
  }

  /**
   * Returns when the time to recover from a dip begins: with the fault or, after its end, with the
   * latest change. A dip without losses amid normal service, such as a failback, stands alone.
   */
  private long cause(FaultSpan fault, List<Dip> own, int index) {
    Dip dip = own.get(index);
    // The start-up hides the beginning of a dip, and a rollback only begins when its fault ends.
    if (dip.from() < fault.spent()
        || dip.from() <= dips.levels().startUpEnd()
        || fault.kind() == FaultKind.ROLLOUT) {
      return fault.from();
    }
    long change = dips.levels().faults().changeUpTo(dip.from());
    long normalSince = Math.max(change, index == 0 ? 0 : own.get(index - 1).to());
    return dip.lost() == 0 && dip.from() - normalSince >= BRIEF ? dip.from() : change;
  }
}
