package dev.faultline.metrics;

import dev.faultline.history.Tally;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the outages that each fault, given by its index, adds in the dips that belong to it. */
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
        Tally.Span own = withoutLaterFaults(outage, fault);
        if (Math.max(start, own.from()) < Math.min(end, own.to())) {
          withoutEarlierFaults(Math.max(start, own.from()), Math.min(end, own.to()), fault)
              .forEach(part -> found.add(new Availability.Outage(part.from(), part.to())));
        }
      }
    }
    return found;
  }

  /**
   * Returns an outage without the part that a later fault adds. That can be all of it, as within a
   * long dip of errors.
   */
  private Tally.Span withoutLaterFaults(Tally.Span outage, int fault) {
    if (lastFaults.getOrDefault(outage, fault) <= fault) {
      return outage;
    }
    List<Tally.Span> inRerun =
        overlapping(earlier.withoutLater(fault).outageSpans(), outage.from(), outage.to());
    return inRerun.isEmpty()
        ? new Tally.Span(outage.from(), outage.from())
        : new Tally.Span(
            Math.max(outage.from(), inRerun.getFirst().from()),
            Math.min(outage.to(), inRerun.getLast().to()));
  }

  /** Returns the parts of an outage in which a subject is out that earlier faults alone spare. */
  private List<Tally.Span> withoutEarlierFaults(long from, long to, int fault) {
    int first = earlier.group(fault);
    if (!earlier.hasOwnRerun(first)) {
      return List.of(new Tally.Span(from, to));
    }
    List<SubjectOutage> anyway = earlier.before(first).orElseThrow().outages(from, to);
    List<Dip> added = new ArrayList<>();
    for (SubjectOutage outage : levels.outages(from, to)) {
      long since = outage.from();
      for (SubjectOutage other : anyway) {
        if (other.subject().includes(outage.subject())) {
          added.add(new Dip(since, Math.min(other.from(), outage.to()), true, 0));
          since = Math.max(since, other.to());
        }
      }
      added.add(new Dip(since, outage.to(), true, 0));
    }
    added.removeIf(part -> part.from() >= part.to());
    return Dip.merged(added).stream().map(part -> new Tally.Span(part.from(), part.to())).toList();
  }

  private static List<Tally.Span> overlapping(List<Tally.Span> consecutive, long from, long to) {
    return from < to
        ? BinarySearch.overlapping(from, to, consecutive, Tally.Span::from, Tally.Span::to)
        : List.of();
  }
}
