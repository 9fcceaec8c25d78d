package dev.faultline.metrics;

import dev.faultline.history.ClassCounts;
import dev.faultline.history.LedgerContext;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationSummary;
import dev.faultline.work.Period;
import java.util.List;

/**
 * The share of scheduled operations that succeeded, in total and over time. Times are virtual
 * nanoseconds. Only {@linkplain LedgerEntry#counted counted} operations are included.
 *
 * @param due operations that the workload wanted to start before the end
 * @param succeeded those of them that succeeded, however late
 * @param windows how the run is cut for {@code perWindow}
 * @param perWindow the same counts over time, one for each window
 * @param outages in order, and merged where those of several subjects overlap
 */
public record Availability(
    long due, long succeeded, Windows windows, List<Counts> perWindow, List<Outage> outages) {
  public Availability {
    perWindow = List.copyOf(perWindow);
    outages = List.copyOf(outages);
  }

  /**
   * Measures the availability of the operations scheduled before {@code until}.
   *
   * @param until virtual nanoseconds
   */
  public static Availability of(List<Operation> history, long until) {
    return of(history, until, Windows.of(until));
  }

  /**
   * Measures the availability of a run that may have ended early. The minimum outage length follows
   * from the planned duration, so that a shortened run has no outages that the whole run would not
   * have.
   *
   * @param until virtual nanoseconds
   * @param planned how long the run would have been, virtual nanoseconds
   */
  public static Availability of(List<Operation> history, long until, long planned) {
    return of(history, until, Windows.of(until), Windows.of(planned).length());
  }

  /**
   * Measures the availability of the operations scheduled before {@code until}, in total and per
   * time window.
   *
   * @param until virtual nanoseconds
   * @param windows the time windows, which cover the time until then
   */
  public static Availability of(List<Operation> history, long until, Windows windows) {
    return of(history, until, windows, Windows.of(until).length());
  }

  /** Takes the minimum outage length as given, since a history alone has no latency baseline. */
  private static Availability of(
      List<Operation> history, long until, Windows windows, long shortestOutage) {
    OperationStatsAccumulator totals = new OperationStatsAccumulator(new Period(0, until, 1));
    WindowedOperationCounter perWindow = new WindowedOperationCounter(windows, until);
    history.stream()
        .filter(operation -> operation.intended() < until)
        .map(LedgerEntry::of)
        .forEachOrdered(entry -> {
          totals.add(entry);
          perWindow.add(entry);
        });
    OperationSummary.Breakdown all = totals.breakdown(until, List.of(), List.of());
    List<OperationSummary.Span> gaps =
        OperationStatsAccumulator.serviceLevels(all).gapsBetweenSuccesses(shortestOutage);
    return of(all.classes(), windows, perWindow.counts(), gaps, 0);
  }

  static Availability of(
      ClassCounts counts,
      Windows windows,
      List<Counts> perWindow,
      List<OperationSummary.Span> outages,
      long warmUp) {
    return new Availability(
        counts.counted(),
        counts.of(OperationClass.SUCCEEDED),
        windows,
        perWindow,
        outagesAfter(warmUp, outages));
  }

  /** Returns the outages clipped to the time after the warm-up. */
  static List<Outage> outagesAfter(long warmUp, List<OperationSummary.Span> outages) {
    return outages.stream()
        .filter(outage -> outage.to() > warmUp)
        .map(outage -> new Outage(Math.max(warmUp, outage.from()), outage.to()))
        .toList();
  }

  /**
   * Counts the scheduled and the successful operations of a history in each time window, for
   * charts.
   *
   * @param until operations that were scheduled later are left out, virtual nanoseconds
   */
  public static List<Counts> perWindow(
      List<Operation> history, LedgerContext ledger, long until, Windows windows) {
    WindowedOperationCounter counter = new WindowedOperationCounter(windows, until);
    history.stream()
        .filter(operation -> operation.intended() < until)
        .map(ledger::entryOf)
        .forEach(counter::add);
    return counter.counts();
  }

  /** Returns the share of scheduled operations that succeeded; 1 if there were none. */
  public double share() {
    return due == 0 ? 1 : (double) succeeded / due;
  }

  /**
   * Returns the remaining duration of the outage in progress at a time, such as a fault's end.
   *
   * @return 0 when there was no outage at that moment
   */
  public long outageAfter(long time) {
    return outages.stream()
        .filter(outage -> outage.from() <= time && time < outage.to())
        .mapToLong(outage -> outage.to() - time)
        .findFirst()
        .orElse(0);
  }

  /**
   * What happened in one window.
   *
   * @param due operations that were scheduled in it
   * @param succeeded those of them that succeeded, in this window or later
   * @param completed operations that succeeded in this window, whenever they were scheduled: the
   *     throughput
   */
  public record Counts(long due, long succeeded, long completed) {}

  /**
   * A period in which no operation of some subject succeeded, such as those of a shard or all of
   * them; {@code docs/reference/figures.md} defines it. The methods that take only a history have
   * no subjects and no baseline, and return every time without a success that lasts a window.
   *
   * @param from virtual nanoseconds
   * @param to virtual nanoseconds, after {@code from}; the end of the measurement for an outage
   *     that did not end before
   */
  public record Outage(long from, long to) {}
}
