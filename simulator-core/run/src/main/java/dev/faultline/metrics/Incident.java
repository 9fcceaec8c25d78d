package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a gate on the losses of each fault judges: one fault, or several that started at the same
 * instant or before service was back. So the verdict does not depend on how a scenario divides them
 * into entries.
 */
record Incident(List<FaultImpact> faults, Ending ending) {
  /** Returns those that met an operation. A fault that never acted is one by itself. */
  static List<Incident> of(Ending ending) {
    return Stream.concat(
            FaultImpactAnalysis.of(ending).stream().flatMap(all -> all.incidents().stream()),
            FaultImpact.of(ending).stream()
                .filter(impact -> !impact.fault().hasActed())
                .map(List::of))
        .filter(group -> group.stream().anyMatch(impact -> impact.share().isPresent()))
        .map(group -> new Incident(group, ending))
        .toList();
  }

  /** Returns the period from the first start to the end of the last impact period. */
  Span span() {
    return new Span(
        faults.getFirst().fault().from(),
        faults.stream().mapToLong(FaultImpact::until).max().orElseThrow());
  }

  /** In a closed loop, the counts of overlapping faults can add up to more than the run lost. */
  long lost() {
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    long charged = FaultImpactAnalysis.of(ending).orElseThrow().lostTo(faults);
    return Math.min(charged, levels.lost(0, Long.MAX_VALUE));
  }

  /**
   * Returns the time from its start until the next fault, in which it is charged with unseen
   * losses.
   */
  Span untilNextFault() {
    long lastStart = faults.getLast().fault().from();
    return new Span(faults.getFirst().fault().from(), nextFaultAfter(lastStart, ending));
  }

  /** Returns when the first fault after a time begins, or else the end of the fault phase. */
  static long nextFaultAfter(long time, Ending ending) {
    return FaultImpact.of(ending).stream()
        .mapToLong(impact -> impact.fault().from())
        .filter(start -> start > time)
        .min()
        .orElse(ending.duration());
  }

  boolean affectedClients() {
    return faults.stream().anyMatch(this::affectedClients);
  }

  private boolean affectedClients(FaultImpact impact) {
    return FaultImpactAnalysis.affectedClients(impact.fault(), ending);
  }

  String name() {
    List<FaultImpact> harmful = faults.stream().filter(this::affectedClients).toList();
    List<FaultImpact> named = harmful.isEmpty() ? faults : harmful;
    if (named.size() == 1) {
      return FaultImpactAnalysis.name(named.getFirst(), ending);
    }
    long first = named.getFirst().fault().from();
    long last = named.getLast().fault().from();
    return first == last
        ? "the faults at " + ThresholdResultBuilder.time(first) + " together"
        : "the faults that began in "
            + ThresholdResultBuilder.span(first, last)
            + " without a recovery between them";
  }
}
