package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.figures.UnseenLoss;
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
    return all(ending)
        .filter(incident -> incident.faults.stream().anyMatch(impact -> impact.share().isPresent()))
        .toList();
  }

  /** Includes those that met no operation, which can still discard earlier work. */
  static Stream<Incident> all(Ending ending) {
    return Stream.concat(
            FaultImpactAnalysis.of(ending).stream().flatMap(all -> all.incidents().stream()),
            FaultImpact.of(ending).stream()
                .filter(impact -> !impact.fault().hasActed())
                .map(List::of))
        .map(group -> new Incident(group, ending));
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
   * Returns the operations whose work its faults discarded, by the lost writes that they are
   * charged with.
   */
  long discarded(UnseenLoss loss) {
    long all = loss.discardedAt().size();
    return Math.min(
        all, faults.stream().mapToLong(impact -> impact.writesLost().orElse(all)).sum());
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
