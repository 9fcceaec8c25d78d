package dev.faultline.metrics;

import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * The losses that are in no fault's count. Beside those of dips without a fault and those between
 * impact periods, a fault can postpone the losses of an earlier one.
 */
final class UnattributedLosses {
  private final ServiceLevels levels;
  private final List<FaultImpact> impacts;
  private final List<Dip> unowned;
  private final long measured;

  /** Takes the impacts in order, the dips without a fault, and the end of the fault phase. */
  UnattributedLosses(
      ServiceLevels levels, List<FaultImpact> impacts, List<Dip> unowned, long measured) {
    this.levels = levels;
    this.impacts = impacts;
    this.unowned = unowned;
    this.measured = measured;
  }

  List<UnexplainedLoss> inDips() {
    return unowned.stream()
        .filter(dip -> dip.lost() >= UnexplainedLoss.MIN_LOST)
        .map(dip -> new UnexplainedLoss(dip.from(), Math.min(dip.to(), measured), dip.lost()))
        .toList();
  }

  /** Returns the largest of three estimates, given the total that the faults are charged with. */
  long count(long charged) {
    ToLongFunction<ServiceLevels> lost = run -> run.lost(firstStart(), measured);
    return LongStream.of(
            inDips().stream().mapToLong(UnexplainedLoss::lost).sum(),
            excess(lostOutsidePeriods(levels), this::lostOutsidePeriods),
            excess(lost.applyAsLong(levels) - charged, lost))
        .max()
        .orElseThrow();
  }

  /** Returns by how much losses exceed those of the baseline; 0 unless that is significant. */
  private long excess(long lost, ToLongFunction<ServiceLevels> lostInBaseline) {
    if (lost < UnexplainedLoss.MIN_LOST) {
      return 0;
    }
    long normal = lostInBaseline.applyAsLong(levels.baseline());
    long excess = lost - normal;
    return excess >= UnexplainedLoss.MIN_LOST && Significance.exceedsNoise(excess, lost + normal)
        ? excess
        : 0;
  }

  private long lostOutsidePeriods(ServiceLevels run) {
    long lost = 0;
    long covered = firstStart();
    for (FaultImpact impact : impacts) {
      long from = impact.fault().from();
      lost += covered < from ? run.lost(covered, from) - run.lostWhileOpenAt(covered, from) : 0;
      covered = Math.max(covered, impact.until());
    }
    return lost + run.lost(covered, measured);
  }

  private long firstStart() {
    return impacts.getFirst().fault().from();
  }
}
