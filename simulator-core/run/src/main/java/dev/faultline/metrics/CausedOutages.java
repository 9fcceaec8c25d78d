package dev.faultline.metrics;

import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the outages that each fault, given by its index, adds in the dips that belong to it. */
final class CausedOutages {
  private final ServiceLevels levels;
  private final EarlierFaults earlier;
  private final DipAttribution dips;
  private final List<OperationSummary.Span> outages;

  /** For each outage, the last of the faults that have a dip in it. */
  private final Map<OperationSummary.Span, Integer> lastFaults = new HashMap<>();

  CausedOutages(int faults, ServiceLevels levels, EarlierFaults earlier, DipAttribution dips) {
    this.levels = levels;
    this.earlier = earlier;
    this.dips = dips;
    this.outages = levels.outageSpans();
    for (int fault = 0; fault < faults; fault++) {
      for (Dip dip : dips.dipsOf(fault)) {
        for (OperationSummary.Span outage : overlapping(dip.from(), dip.to())) {
          lastFaults.put(outage, earlier.group(fault));
        }
      }
    }
  }

  /**
   * Compares the runs with and without a fault, both without later faults, where the run itself has
   * an outage in a period.
   */
  AddedOutage of(int fault, long from, long to) {
    int first = earlier.group(fault);
    Optional<ServiceLevels> without =
        earlier.hasOwnRerun(first) ? earlier.before(first) : Optional.empty();
    List<SubjectOutage> added = new ArrayList<>();
    List<SubjectOutage> narrower = new ArrayList<>();
    for (Dip dip : dips.dipsOf(fault)) {
      for (OperationSummary.Span span :
          overlapping(Math.max(from, dip.from()), Math.min(to, dip.to()))) {
        long start = Math.max(span.from(), Math.max(from, dip.from()));
        long end = Math.min(span.to(), Math.min(to, dip.to()));
        ServiceLevels with =
            lastFaults.getOrDefault(span, fault) <= fault ? levels : earlier.withoutLater(fault);
        List<SubjectOutage> anyway = without.map(run -> run.outages(start, end)).orElse(List.of());
        for (SubjectOutage outage : with.outages(start, end)) {
          for (SubjectOutage part : minus(outage, anyway)) {
            added.add(part);
            narrower.addAll(narrowerDuring(part, anyway));
          }
        }
      }
    }
    return AddedOutage.of(added, narrower);
  }

  /** Returns the parts of an outage that none of the others, in order of their start, covers. */
  private static List<SubjectOutage> minus(SubjectOutage outage, List<SubjectOutage> others) {
    List<SubjectOutage> parts = new ArrayList<>();
    long since = outage.from();
    for (SubjectOutage other : others) {
      if (other.subject().includes(outage.subject())) {
        parts.add(outage.within(since, other.from()));
        since = Math.max(since, other.to());
      }
    }
    parts.add(outage.within(since, outage.to()));
    parts.removeIf(part -> part.length() <= 0);
    return parts;
  }

  private static List<SubjectOutage> narrowerDuring(
      SubjectOutage outage, List<SubjectOutage> others) {
    return others.stream()
        .filter(other -> outage.subject().includes(other.subject()))
        .map(other -> other.within(outage.from(), outage.to()))
        .filter(other -> other.length() > 0)
        .toList();
  }

  private List<OperationSummary.Span> overlapping(long from, long to) {
    return from < to
        ? BinarySearch.overlapping(
            from, to, outages, OperationSummary.Span::from, OperationSummary.Span::to)
        : List.of();
  }
}
