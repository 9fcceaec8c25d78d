package dev.faultline.metrics;

import dev.faultline.history.Tally;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the outages of each fault, by its index, in the dips that belong to it. */
final class CausedOutages {
  private final ServiceLevels levels;
  private final EarlierFaults earlier;
  private final DipAttribution dips;
  private final List<Tally.Span> outages;

  /** For each outage, the last of the faults that have a dip in it. */
  private final Map<Tally.Span, Integer> lastFaults = new HashMap<>();

  CausedOutages(int faults, ServiceLevels levels, EarlierFaults earlier, DipAttribution dips) {
    this.levels = levels;
    this.earlier = earlier;
    this.dips = dips;
    this.outages = levels.outageSpans();
    for (int fault = 0; fault < faults; fault++) {
      for (Dip dip : dips.dipsOf(fault)) {
        for (Tally.Span outage : overlapping(outages, dip.from(), dip.to())) {
          lastFaults.put(outage, earlier.group(fault));
        }
      }
    }
  }

  /** Returns them clipped to a period. */
  List<Availability.Outage> of(int fault, long from, long to) {
    List<Availability.Outage> found = new ArrayList<>();
    for (Dip dip : dips.dipsOf(fault)) {
      long start = Math.max(from, dip.from());
      long end = Math.min(to, dip.to());
      for (Tally.Span outage : overlapping(outages, start, end)) {
        if (!isOfLaterFault(outage, fault)) {
          found.add(
              new Availability.Outage(Math.max(start, outage.from()), Math.min(end, outage.to())));
        }
      }
    }
    return found;
  }

  /** A long dip, such as a rate of errors, can contain an outage that only a later fault causes. */
  private boolean isOfLaterFault(Tally.Span outage, int fault) {
    if (lastFaults.getOrDefault(outage, fault) <= fault) {
      return false;
    }
    ServiceLevels rerun = earlier.withoutLater(fault);
    return rerun != levels
        && overlapping(rerun.outageSpans(), outage.from(), outage.to()).isEmpty();
  }

  private static List<Tally.Span> overlapping(List<Tally.Span> consecutive, long from, long to) {
    return BinarySearch.since(from + 1, consecutive, Tally.Span::to).stream()
        .takeWhile(span -> from < to && span.from() < to)
        .toList();
  }
}
