package dev.faultline.protocols.services.metrics;

import dev.faultline.check.Ending;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.protocols.services.callgraph.RoutineCommands;
import java.util.List;
import java.util.Optional;

/**
 * Matches the pages of a run with its faults. A page belongs to a fault if it starts between the
 * start of the fault and the end of its impact, plus the lag of the alert. A page may belong to
 * several faults, and one that belongs to none is false. A fault that has ended yields its claim to
 * a later fault that lost more. A routine rollout or drain that loses nothing explains no page.
 *
 * @param faults one entry for each fault that had an effect, in order
 * @param falsePages the pages after the warm-up that belong to no fault
 */
public record PagingReport(List<FaultPage> faults, List<Alert> falsePages) {

  public PagingReport {
    faults = List.copyOf(faults);
    falsePages = List.copyOf(falsePages);
  }

  /**
   * The first page for a fault.
   *
   * @param page empty if nobody was paged before the end of the fault phase
   * @param timeToPage measured if there is a page; else cut short if the run stopped before the end
   *     of its fault phase, and never if it did not
   */
  public record FaultPage(FaultImpact impact, Optional<Alert> page, TimeSinceFault timeToPage) {
    /** Returns the time to page; 0 if the page was already firing when the fault started. */
    public Optional<Long> nanos() {
      return timeToPage.measured();
    }

    public boolean wasAlreadyFiring() {
      return page.filter(alert -> alert.from() < impact.fault().from()).isPresent();
    }
  }

  /** Returns the report of a run; empty if its system has no monitoring. */
  public static Optional<PagingReport> of(Ending ending) {
    return CallGraphFigures.of(ending.readings())
        .flatMap(CallGraphFigures::alerts)
        .map(alerts -> of(FaultImpact.of(ending), alerts, ending));
  }

  private static PagingReport of(List<FaultImpact> impacts, List<Alert> alerts, Ending ending) {
    long warmUpEnd = ending.readings().period().from();
    List<Alert> pages = alerts.stream().filter(Alert::pages).toList();
    List<FaultImpact> causes =
        impacts.stream().filter(impact -> !isHarmless(impact, ending)).toList();
    return new PagingReport(
        impacts.stream()
            .map(impact ->
                faultPage(
                    impact,
                    causes.contains(impact) ? firstPage(impact, causes, pages) : Optional.empty(),
                    ending))
            .toList(),
        pages.stream()
            .filter(page -> page.from() >= warmUpEnd)
            .filter(page -> causes.stream().noneMatch(impact -> startsFor(page, impact)))
            .toList());
  }

  private static boolean isHarmless(FaultImpact impact, Ending ending) {
    return impact.fault().isOrder()
        && impact.lost() == 0
        && impact.recover().equals(TimeSinceFault.NO_DIP)
        && ending
            .readings()
            .measurements()
            .details(RoutineCommands.class)
            .filter(routine -> routine.starts().contains(impact.fault().from()))
            .isPresent();
  }

  private static FaultPage faultPage(FaultImpact impact, Optional<Alert> page, Ending ending) {
    long start = impact.fault().from();
    TimeSinceFault.Kind unpaged =
        ending.duration() < ending.readings().period().until()
            ? TimeSinceFault.Kind.CUT_SHORT
            : TimeSinceFault.Kind.NEVER;
    return new FaultPage(
        impact,
        page,
        page.map(alert -> TimeSinceFault.took(Math.max(0, alert.from() - start)))
            .orElse(new TimeSinceFault(unpaged, ending.duration() - start)));
  }

  private static Optional<Alert> firstPage(
      FaultImpact impact, List<FaultImpact> all, List<Alert> pages) {
    long start = impact.fault().from();
    return pages.stream()
        .filter(page -> (page.from() < start && page.to() > start) || startsFor(page, impact))
        .filter(page -> !isOfLaterFault(page, impact, all))
        .findFirst();
  }

  /** A lag of minutes would otherwise credit a small fault with the page for a worse, later one. */
  private static boolean isOfLaterFault(Alert page, FaultImpact impact, List<FaultImpact> all) {
    return all.stream()
        .anyMatch(later ->
            later.fault().from() > impact.fault().from()
                && later.fault().from() >= end(impact)
                && later.lost() > impact.lost()
                && startsFor(page, later));
  }

  private static long end(FaultImpact impact) {
    return Math.max(impact.fault().to(), impact.until());
  }

  private static boolean startsFor(Alert page, FaultImpact impact) {
    return page.from() >= impact.fault().from() && page.from() <= end(impact) + page.lagNanos();
  }
}
