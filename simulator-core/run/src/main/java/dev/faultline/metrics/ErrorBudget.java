package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import dev.faultline.values.Share;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How many operations may be bad in the window of the SLO, and how much of that each fault of a run
 * used. A bad operation is lost, or slower than a stated {@code slo.latency}.
 */
public final class ErrorBudget {
  public static final String CLOSED_LOOP = "a closed loop has no scheduled rate; set workload.rate";

  private static final Rounding THREE_DIGITS = Rounding.significant(3);

  private final Ending ending;
  private final ServiceLevels levels;
  private final Share objective;
  private final double operations;
  private final Map<FaultImpact, Usage> usages = new LinkedHashMap<>();
  private @Nullable Double usedWithoutFaults;

  /**
   * The part of the budget that a fault used.
   *
   * @param operations its bad operations
   * @param share 1 for the whole budget; it can be more
   * @param isLowerBound whether the fault would have used more in a longer observation
   */
  public record Usage(long operations, double share, boolean isLowerBound) {
    /** Returns the largest share, which is a lower bound if any of them is. */
    public static Optional<Usage> worst(Collection<Usage> all) {
      boolean anyLowerBound = all.stream().anyMatch(Usage::isLowerBound);
      return all.stream()
          .max(Comparator.comparingDouble(Usage::share))
          .map(worst -> new Usage(worst.operations, worst.share, anyLowerBound));
    }

    /** Returns {@code 0.634 %}, or {@code >= 0.634 %} for a lower bound. */
    public String describe() {
      return (isLowerBound ? ">= " : "") + percent(share);
    }
  }

  private ErrorBudget(Ending ending, ServiceLevels levels, Share objective) {
    this.ending = ending;
    this.levels = levels;
    this.objective = objective;
    long measured = ending.duration() - measuredFrom(ending);
    this.operations =
        allowedShare() * scheduled(ending) * (double) window().toNanos() / (double) measured;
    for (FaultImpact impact : FaultImpact.of(ending)) {
      if (impact.share().isPresent()) {
        long bad =
            impact.lost()
                + (levels.objective().isStated()
                    ? FaultImpactAnalysis.of(ending).orElseThrow().slowOrDelayed(impact)
                    : 0);
        usages.put(impact, new Usage(bad, (double) bad / operations, isUnfinished(impact)));
      }
    }
  }

  /** Returns the budget of a run; empty without an objective, or see {@link #whyUnmeasured}. */
  public static Optional<ErrorBudget> of(Ending ending) {
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    return levels
        .slo()
        .availability()
        .filter(objective -> whyUnmeasured(ending).isEmpty())
        .map(objective ->
            RunAnalyses.once(
                ErrorBudget.class, ending, () -> new ErrorBudget(ending, levels, objective)));
  }

  /** Returns why a run that has an availability objective has no budget, if so. */
  public static Optional<String> whyUnmeasured(Ending ending) {
    if (ClientStatistics.of(ending).serviceLevels().slo().availability().isEmpty()) {
      return Optional.empty();
    }
    if (ending.readings().ledger().closedLoops() > 0) {
      return Optional.of(CLOSED_LOOP);
    }
    return scheduled(ending) == 0 || ending.duration() <= measuredFrom(ending)
        ? Optional.of("no operations were measured")
        : Optional.empty();
  }

  private static long scheduled(Ending ending) {
    return ClientStatistics.of(ending).measured().counts().counted();
  }

  private static long measuredFrom(Ending ending) {
    return ClientStatistics.of(ending).serviceLevels().measuredFrom();
  }

  private double allowedShare() {
    // In binary, 1 - 0.999 is not 0.001, and a fault could miss a limit that it meets exactly.
    return BigDecimal.ONE.subtract(BigDecimal.valueOf(objective.value())).doubleValue();
  }

  /** Errors that are too rare for a dip still show in the last quarter of the impact period. */
  private boolean isUnfinished(FaultImpact impact) {
    if (impact.recover().stayedOut()) {
      return true;
    }
    long start = impact.fault().from();
    long end = impact.until();
    long from = Math.max(start + impact.recover().nanos(), end - (end - start) / 4);
    long late = end < ending.duration() ? 0 : bad(levels, from, end);
    if (late == 0) {
      return false;
    }
    ServiceLevels baseline = levels.baseline();
    long normal = baseline.faults().isEmpty() ? bad(baseline, from, end) : 0;
    return Significance.exceeds(late, normal);
  }

  private static long bad(ServiceLevels run, long from, long to) {
    return run.lost(from, to) + (run.objective().isStated() ? run.slow(from, to) : 0);
  }

  /** Returns the share of operations that must be good. */
  public Share objective() {
    return objective;
  }

  public Duration window() {
    return levels.slo().windowOrDefault();
  }

  /** Returns how many operations may be bad in the window, at the run's mean scheduled rate. */
  public double operations() {
    return operations;
  }

  /** Returns what a fault used; empty if its impact period had no operation. */
  public Optional<Usage> usedBy(FaultImpact impact) {
    return Optional.ofNullable(usages.get(impact));
  }

  /** Returns what the faults of an incident used together. */
  Usage usedBy(Incident incident) {
    long bad =
        incident.lost()
            + (levels.objective().isStated()
                ? FaultImpactAnalysis.of(ending).orElseThrow().slowOrDelayedBy(incident.faults())
                : 0);
    boolean isLowerBound =
        incident.faults().stream()
            .flatMap(each -> usedBy(each).stream())
            .anyMatch(Usage::isLowerBound);
    return new Usage(bad, (double) bad / operations, isLowerBound);
  }

  /** Counts the faults whose impact period had an operation. */
  int faults() {
    return usages.size();
  }

  /** Returns what the worst fault used; empty if none affected an operation. */
  public Optional<Usage> worst() {
    return Usage.worst(usages.values());
  }

  /**
   * Returns the share of the budget that a whole window without faults would use. It needs the
   * baseline run, or else takes the time before the first fault. The start-up is left out, because
   * it does not recur.
   */
  public double usedWithoutFaults() {
    if (usedWithoutFaults == null) {
      usedWithoutFaults = baselineBurnRate();
    }
    return usedWithoutFaults;
  }

  private double baselineBurnRate() {
    ServiceLevels baseline = levels.baseline();
    long from = Math.max(measuredFrom(ending), baseline.firstSuccessFrom(0).orElse(0L));
    long to = baseline.faults().first();
    long all = baseline.succeeded(from, to) + baseline.lost(from, to);
    return all == 0 ? 0 : (double) bad(baseline, from, to) / (double) all / allowedShare();
  }

  /**
   * Returns how many such events fit beside what is {@link #usedWithoutFaults}; at most so many for
   * a lower bound, and empty if the event used nothing.
   */
  public Optional<Long> eventsThatFit(Usage event) {
    return event.operations() == 0
        ? Optional.empty()
        : Optional.of(
            (long)
                (Math.max(0, 1 - usedWithoutFaults()) * operations / (double) event.operations()));
  }

  /** Returns {@code 52 300 errors in 30 days at 99.9 %}. */
  public String describe() {
    long days = window().toDays();
    return NumberFormats.grouped(THREE_DIGITS.round(BigDecimal.valueOf(operations)))
        + (levels.objective().isStated() ? " lost or slow operations in " : " errors in ")
        + (window().equals(Duration.ofDays(days))
            ? NumberFormats.count(days, "day")
            : NumberFormats.scaledDuration(window().toNanos()))
        + " at "
        + NumberFormats.percent(objective.value(), BigDecimal::stripTrailingZeros);
  }

  /** Formats a share of the budget. */
  public static String percent(double share) {
    return NumberFormats.percent(share, THREE_DIGITS);
  }
}
