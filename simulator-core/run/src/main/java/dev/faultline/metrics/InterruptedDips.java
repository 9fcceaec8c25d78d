package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the dips that were under way when a later fault began, and that only the rerun without it
 * shows. That fault can end the growth of a backlog before it is significant, or cause so many bad
 * operations that a brief outage before them is not.
 */
final class InterruptedDips {
  private InterruptedDips() {}

  static List<Dip> find(List<FaultSpan> faults, ServiceLevels levels, EarlierFaults earlier) {
    List<Dip> dips = new ArrayList<>();
    for (int fault = 1; fault < faults.size() && earlier.isExact(fault); fault++) {
      long start = faults.get(fault).from();
      earlier
          .before(fault)
          .flatMap(rerun -> backlog(rerun, levels, start).or(() -> outage(rerun, levels, start)))
          .ifPresent(dips::add);
    }
    return dips;
  }

  /** It lasts until the run's service is normal, at most as long as in the rerun. */
  private static Optional<Dip> backlog(ServiceLevels rerun, ServiceLevels run, long time) {
    return Dip.at(time, rerun.growingBacklogs())
        .map(dip -> new Dip(dip.from(), Math.min(dip.to(), run.normalFrom(time)), false, 0));
  }

  /** Both runs are the same until the later fault begins. */
  private static Optional<Dip> outage(ServiceLevels rerun, ServiceLevels run, long time) {
    return Dip.at(time, rerun.dips())
        .filter(Dip::hasOutage)
        .map(dip -> new Dip(dip.from(), time, true, 0))
        .filter(dip -> dip.partIn(run.dips(), 0).isEmpty());
  }
}
