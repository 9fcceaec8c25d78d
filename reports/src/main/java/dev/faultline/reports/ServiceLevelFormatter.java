package dev.faultline.reports;

import dev.faultline.history.OperationSummary;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.FaultPhases;
import dev.faultline.metrics.FaultPhases.LatencyRise;
import dev.faultline.metrics.ThroughputFall;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.servicelevel.OperationDictionary;
import dev.faultline.servicelevel.OperationLog;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The texts about service levels that the terminal, the charts and the page have in common. */
public final class ServiceLevelFormatter {
  public static final String SHARED_FIGURES =
      "too close to another fault to tell their effects apart";

  private static final long LONG_OUTAGE = 1_000_000_000;

  /** A closed loop distorts availability if its rate changes by this factor in outages. */
  private static final double NOTABLE_RATE_CHANGE = 1.5;

  private final RunResult result;
  private final ServiceLevels levels;
  private final long measuredFrom;

  public ServiceLevelFormatter(RunResult result) {
    this.result = result;
    this.levels = result.traffic().serviceLevels();
    this.measuredFrom = levels.measuredFrom();
  }

  /** Returns the latency objective in nanoseconds; empty if no success can be slow. */
  public Optional<Long> objective() {
    return levels.measuresOutages() || levels.objective().isStated()
        ? Optional.of(levels.objective().nanos())
        : Optional.empty();
  }

  /** Returns the words that replace {@code never} if no operation followed the fault. */
  public static Optional<String> unknownRecovery(FaultImpact impact, ServiceLevels levels) {
    boolean isUnobserved =
        impact.recover().kind() == TimeSinceFault.Kind.NEVER
            && impact.fault().to() < impact.until()
            && levels.isIdle(impact.fault().to(), impact.until());
    return isUnobserved ? Optional.of("not measured") : Optional.empty();
  }

  /** Returns {@code 92.98 %}, or {@code 92.98 % (SLO 99.9 %)} if that misses a stated objective. */
  public String availability() {
    double share = result.availability().share();
    return NumberFormats.percent(share, Rounding.DOWN)
        + levels
            .slo()
            .availability()
            .filter(objective -> share < objective.value())
            .map(objective ->
                " (SLO "
                    + NumberFormats.percent(objective.value(), BigDecimal::stripTrailingZeros)
                    + ")")
            .orElse("");
  }

  /**
   * Simulates the baseline and other reruns now if a figure of the summary or the page needs them,
   * so that the caller can watch those runs too.
   */
  public void simulateBaselineIfNeeded() {
    // It defines the default objective, and shows whether faults are why a stated one is missed, or
    // why latency rose in a region.
    if ((levels.measuresOutages() && !levels.objective().isStated())
        || levels.slo().availability().isPresent()
        || levels.clientRegions().size() > 1
        || slow() > 0) {
      levels.baseline();
    }
    levels.dips();
    for (FaultImpact impact : result.impacts()) {
      FaultImpactAnalysis.slow(impact, result.ending());
      FaultPhases phases = new FaultPhases(impact, result.ending());
      phases.riseDuring();
      phases.lastingRise();
      ThroughputFall.of(impact, result.ending());
    }
  }

  /** Returns the name of the time before the figures count: the start-up, or else the warm-up. */
  public String unmeasuredPhase() {
    return levels.startUp().isPresent() ? "start-up" : "warm-up";
  }

  /** Describes the start-up; empty if the run has none. */
  public Optional<String> startUp() {
    return levels
        .startUp()
        .map(startUp ->
            NumberFormats.duration(startUp.until())
                + (startUp.isCutShort()
                    ? " until a fault delayed service"
                    : " until the first success")
                + " · the figures leave out its "
                + NumberFormats.count(startUp.operations(), "operation")
                + (startUp.lost() == 0
                    ? ""
                    : ", " + NumberFormats.count(startUp.lost()) + " of them lost"))
        .or(() ->
            levels
                .startUpAsOutage()
                .map(startUp ->
                    NumberFormats.duration(startUp.until())
                        + " without a success is too long to leave out, and counts as an outage · set measure.from if that is intended"));
  }

  /** Counts the slow successes after the warm-up and the start-up. */
  public long slow() {
    // An estimate from a sample may exceed the exact count of successes.
    return Math.min(result.availability().succeeded(), levels.slow(measuredFrom, Long.MAX_VALUE));
  }

  /** Returns {@code slow (over 100 ms)}. */
  public String slowLabel() {
    return "slow (over " + NumberFormats.duration(levels.objective().nanos()) + ")";
  }

  /** Words the most frequent reasons, and counts the other losses. */
  public static List<String> losses(List<FailureReason.Count> all, int shown) {
    return losses(all, shown, FailureReason::describe);
  }

  /** Like {@link #losses(List, int)}, with other words for each reason. */
  public static List<String> losses(
      List<FailureReason.Count> all, int shown, Function<FailureReason, String> words) {
    List<String> items = new ArrayList<>();
    all.stream()
        .limit(shown)
        .forEach(each ->
            items.add(NumberFormats.count(each.operations()) + " " + words.apply(each.reason())));
    long others = all.stream().skip(shown).mapToLong(FailureReason.Count::operations).sum();
    if (others > 0) {
      items.add(NumberFormats.count(others) + " for other reasons");
    }
    return items;
  }

  /** Warns if a closed loop sent notably fewer or more operations in outages than otherwise. */
  public Optional<String> closedLoop() {
    if (result.readings().ledger().closedLoops() == 0
        || levels.outages(measuredFrom, Long.MAX_VALUE).stream()
            .noneMatch(outage -> outage.length() >= LONG_OUTAGE)) {
      return Optional.empty();
    }
    long nanos = 0;
    long operations = 0;
    for (OperationSummary.Span span : levels.outageSpans()) {
      long from = Math.max(measuredFrom, span.from());
      long to = Math.min(result.measured(), span.to());
      if (from < to) {
        nanos += to - from;
        operations += scheduled(from, to);
      }
    }
    long others = scheduled(measuredFrom, result.measured()) - operations;
    if (others <= 0) {
      return Optional.empty();
    }
    double atUsualRate =
        (double) others * (double) nanos / (double) (result.measured() - measuredFrom - nanos);
    if ((double) operations > NOTABLE_RATE_CHANGE * atUsualRate) {
      return Optional.of(
          "a closed loop sends more when errors are quick, so the share overstates outages");
    }
    return NOTABLE_RATE_CHANGE * (double) operations < atUsualRate
        ? Optional.of(
            "a closed loop sends little during an outage, so the share understates outages")
        : Optional.empty();
  }

  private long scheduled(long from, long to) {
    return levels.succeeded(from, to) + levels.lost(from, to);
  }

  /** Returns a sentence for each limit that the run exceeded. */
  public List<String> estimates() {
    List<String> notes = new ArrayList<>();
    if (levels.isSample()) {
      notes.add(
          "throughput, slow operations, outages, losses and the figures of regions and faults come from a sample of up to "
              + NumberFormats.count(OperationLog.CAPACITY, "operation"));
    }
    if (levels.groupsSubjects()) {
      notes.add(
          "subjects beyond the first "
              + NumberFormats.count(OperationDictionary.MAX_SUBJECTS)
              + " of a kind are grouped as "
              + OperationDictionary.OTHERS);
    }
    return notes;
  }

  /** Returns the size of a budget, and the share of it that a window without faults would use. */
  public static List<String> size(ErrorBudget budget) {
    double normal = budget.usedWithoutFaults();
    return normal > 0
        ? List.of(
            budget.describe(),
            "this run's error rate without faults would use "
                + ErrorBudget.percent(normal)
                + " in that time")
        : List.of(budget.describe());
  }

  /** Returns {@code fits into it 86 times}; empty for a fault that used nothing. */
  public static Optional<String> fits(ErrorBudget budget, ErrorBudget.Usage fault) {
    String bound = fault.isLowerBound() ? "at most " : "";
    String room = budget.usedWithoutFaults() > 0 ? " into the rest" : " into it";
    return budget
        .eventsThatFit(fault)
        .map(events ->
            events == 0
                ? "does not fit" + room
                : "fits"
                    + room
                    + " "
                    + bound
                    + (events == 1 ? "once" : NumberFormats.count(events) + " times"));
  }

  public static String didNotReturn(LatencyRise rise) {
    return "latency did not return to the "
        + NumberFormats.duration(rise.normal())
        + " expected without the fault";
  }
}
