package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the backlogs that were growing when a later fault began. That fault can end the growth, or
 * turn it into losses, before it is significant, so only the rerun without it shows the dip.
 */
final class InterruptedBacklogs {
  private InterruptedBacklogs() {}

  /** Each lasts until the run's service is normal, at most as long as in the rerun. */
  static List<Dip> find(List<FaultSpan> faults, ServiceLevels levels, EarlierFaults earlier) {
    List<Dip> backlogs = new ArrayList<>();
    for (int fault = 1; fault < faults.size() && earlier.isExact(fault); fault++) {
      long start = faults.get(fault).from();
      earlier
          .before(fault)
          .flatMap(rerun -> Dip.at(start, rerun.growingBacklogs()))
          .map(it -> new Dip(it.from(), Math.min(it.to(), levels.normalFrom(start)), false, 0))
          .ifPresent(backlogs::add);
    }
    return backlogs;
  }
}
