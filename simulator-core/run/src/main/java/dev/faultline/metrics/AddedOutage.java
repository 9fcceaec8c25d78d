package dev.faultline.metrics;

import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.SubjectOutage;
import java.util.Comparator;
import java.util.List;

/**
 * What a fault adds to the outages of the faults before it.
 *
 * @param subjects in order of their start
 * @param spans the periods in which any of those was out, in order and without overlap
 * @param extent has only the share of the load that would otherwise have been served
 */
public record AddedOutage(
    List<SubjectOutage> subjects, List<Availability.Outage> spans, OutageExtent extent) {
  static final AddedOutage NONE = of(List.of(), List.of());

  public AddedOutage {
    subjects = List.copyOf(subjects);
    spans = List.copyOf(spans);
  }

  /** Takes outages, and those of parts of their subjects that would have happened anyway. */
  static AddedOutage of(List<SubjectOutage> added, List<SubjectOutage> anyway) {
    List<Availability.Outage> spans =
        Dip.merged(added.stream().map(each -> new Dip(each.from(), each.to(), true, 0)).toList())
            .stream()
            .map(dip -> new Availability.Outage(dip.from(), dip.to()))
            .toList();
    long nanos = spans.stream().mapToLong(span -> span.to() - span.from()).sum();
    double weighted = OutageExtent.weightedNanos(added) - OutageExtent.weightedNanos(anyway);
    return new AddedOutage(
        added.stream().sorted(Comparator.comparingLong(SubjectOutage::from)).toList(),
        spans,
        new OutageExtent(nanos, nanos == 0 ? 1 : Math.max(0, weighted) / (double) nanos));
  }

  /** Returns whether the share is a mean over outages of several subjects or times. */
  public boolean hasSeveralParts() {
    return OutageGroup.of(subjects).size() > 1;
  }
}
