package dev.faultline.servicelevel;

import dev.faultline.values.Lazy;
import java.util.List;
import java.util.function.Supplier;

/** Compares the backlog of a run with that of its baseline, which is needed only if it has one. */
final class BacklogComparison {
  /** One or two slow operations are not yet a queue. */
  private static final int MIN_EXCESS = 3;

  /** A slower system fills up for about as long as its waits; a queue grows for much longer. */
  private static final double MIN_RISE_PER_WAIT = 2.5;

  private final Backlog backlog;
  private final Supplier<ServiceLevels> baseline;
  private final Lazy<Backlog> usual;
  private final int usualSize;
  private final long until;

  BacklogComparison(
      ServiceLevels levels, Supplier<ServiceLevels> baseline, LatencyObjective objective) {
    this.backlog = new Backlog(levels.table(), objective, levels.faults(), levels.isClosedLoop());
    this.baseline = baseline;
    this.usual =
        new Lazy<>(() ->
            new Backlog(baseline.get().table(), objective, levels.faults(), levels.isClosedLoop()));
    this.usualSize = backlog.isEmpty() ? 0 : usual.get().usualSize();
    this.until = levels.faults().until();
  }

  /** See {@link Backlog#growths}. */
  List<Backlog.Growth> growths(List<Dip> outages, List<Dip> losses) {
    return backlog.growths(usualSize, outages, losses).stream().map(this::untilLevel).toList();
  }

  /** An earlier fault that slows the system keeps the backlog above its usual size. */
  private Backlog.Growth untilLevel(Backlog.Growth growth) {
    if (growth.dip().to() != Dip.NO_END || !exceedsSteadyRerun(growth) || isLargerAt(until)) {
      return growth;
    }
    long level = backlog.drainedFrom(growth.peak(), usual.get().sizeAt(growth.peak()));
    return level < until
        ? new Backlog.Growth(new Dip(growth.dip().from(), level, false, 0), growth.peak())
        : growth;
  }

  private boolean exceedsSteadyRerun(Backlog.Growth growth) {
    return !baseline.get().faults().isEmpty()
        && isLargerAt(growth.peak())
        && Dip.at(growth.peak(), baseline.get().dips()).isEmpty();
  }

  private boolean isLargerAt(long time) {
    return Significance.exceeds(backlog.sizeAt(time), usual.get().sizeAt(time));
  }

  /**
   * Returns whether it is twice the baseline's at its peak, or at the end if much is left then.
   * Less suffices if the earlier faults alone have no dip, so that they are not charged with it.
   */
  boolean exceedsBaseline(Backlog.Growth growth) {
    int peak = backlog.sizeAt(growth.peak());
    if (peak > 2 * usual.get().sizeAt(growth.peak()) || exceedsSteadyRerun(growth)) {
      return true;
    }
    int left = growth.dip().to() == Dip.NO_END ? backlog.sizeAt(until) : 0;
    // A baseline whose queue ends as timeouts has no smaller one.
    return 2 * left >= peak
        && left > 2 * (usual.get().sizeAt(until) + baseline.get().lostWhileOpenAt(0, until));
  }

  /** Returns whether the backlog and its waits were still growing when the fault phase ended. */
  boolean growsToTheEnd(Backlog.Growth growth) {
    int peak = backlog.sizeAt(growth.peak());
    return growth.dip().to() == Dip.NO_END
        && !Significance.exceedsNoise(peak - backlog.sizeAt(until), peak)
        && backlog.waitsLonger(growth.dip().from(), until, 1)
        && (double) (until - growth.dip().from()) >= MIN_RISE_PER_WAIT * backlog.oldestAgeAt(until);
  }

  /** Returns whether waits are longer at the end than soon after a time, even if by chance. */
  boolean endsLongerThanAt(long time) {
    return isAboveUsualAt(until) && backlog.waitsLonger(time, until, 0);
  }

  boolean isAboveUsualAt(long time) {
    return backlog.sizeAt(time) >= usualSize + MIN_EXCESS;
  }

  /** Returns when the backlog first has its usual size, from a time on. */
  long drainedFrom(long time) {
    return backlog.drainedFrom(time, usualSize);
  }
}
