package dev.faultline.sweep;

import dev.faultline.check.WorstSpan;
import dev.faultline.execution.FaultTime;
import dev.faultline.fault.IdleFault;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.scenario.Expectation;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of one point of a sweep's grid, over all its seeds. Its metrics are defined only if
 * {@link #hasTraffic} is true.
 *
 * @param runs the finished runs, in seed order
 * @param seeds the planned number of runs
 */
public record PointResult(Point point, List<RunSummary> runs, long seeds) {

  /** Follows a statement that checks hold, if they {@linkplain #holdsUntested hold untested}. */
  static final String UNTESTED = ", but a fault never acted";

  /**
   * Orders points by their check status, then unfinished after finished, then by lost operations.
   */
  static final Comparator<PointResult> BY_SEVERITY =
      Comparator.comparing(PointResult::standing)
          .thenComparing(PointResult::isOpen)
          .thenComparingDouble(each -> each.hasTraffic() ? -each.availability().middle() : -1);

  /** A trigger may fire in most seeds only, so a point is undecided only if no seed had a fault. */
  public PointResult {
    if (runs.size() == seeds && runs.stream().allMatch(run -> run.untested().isPresent())) {
      boolean isExpected = point.scenario().expect() instanceof Expectation.Undecided;
      runs = runs.stream().map(run -> run.asUndecided(isExpected)).toList();
    }
  }

  /** Orders points best first: by violated invariants, then p99 latency, then availability. */
  static int rank(PointResult one, PointResult other) {
    return Comparator.comparing((PointResult each) -> each.standing() == CheckStatus.BROKEN)
        .thenComparingDouble(each -> each.hasTraffic() ? each.latency(99).middle() : Double.NaN)
        .thenComparingDouble(each -> each.hasTraffic() ? -each.availability().middle() : 0)
        .compare(one, other);
  }

  /** Returns the most severe check status among the runs of this grid point so far. */
  public CheckStatus standing() {
    return runs.stream()
        .map(RunSummary::standing)
        .max(Comparator.naturalOrder())
        .orElse(CheckStatus.HOLD);
  }

  /** Returns whether all checks pass on all seeds. */
  public boolean holds() {
    return runs.size() == seeds && standing() == CheckStatus.HOLD;
  }

  /** Returns whether its checks pass although so many operations fail that it has no p99. */
  public boolean holdsWithLosses() {
    return holds() && hasTraffic() && Double.isInfinite(latency(99).middle());
  }

  /** Returns whether more runs are needed to decide if the point passes. */
  public boolean isOpen() {
    return runs.size() < seeds && standing() == CheckStatus.HOLD;
  }

  /** Returns the faults that had no effect in any run, so that this point did not test them. */
  public List<IdleFault> idleFaults() {
    return runs.stream()
        .limit(1)
        .flatMap(run -> run.idleFaults().stream())
        .filter(fault ->
            runs.stream()
                .allMatch(run ->
                    run.idleFaults().stream().map(IdleFault::id).anyMatch(fault.id()::equals)))
        .toList();
  }

  /** Returns whether no check failed, but possibly only because a fault had no effect. */
  public boolean holdsUntested() {
    return standing() == CheckStatus.HOLD && !idleFaults().isEmpty();
  }

  /** Returns whether any of its runs had a scheduled operation. */
  public boolean hasTraffic() {
    return withTraffic().findAny().isPresent();
  }

  /** Returns the median and range of a {@linkplain RunSummary#percentile percentile} over seeds. */
  public SeedSpread latency(double percent) {
    return SeedSpread.aroundMedian(withTraffic().mapToDouble(run -> run.percentile(percent)));
  }

  /** The share of the operations that succeeded. */
  public SeedSpread availability() {
    return SeedSpread.aroundMean(withTraffic().mapToDouble(RunSummary::carried));
  }

  /** Returns the total outage time per run, in nanoseconds. */
  public SeedSpread outage() {
    return SeedSpread.aroundMean(withTraffic().mapToDouble(run -> (double) run.outage()));
  }

  /** Returns the mean outage time of a run, with the share of the load that it affected. */
  public OutageExtent outageExtent() {
    double nanos = withTraffic().mapToDouble(run -> (double) run.outage()).sum();
    // The journals of earlier versions have only total outages, and no share.
    double weighted =
        withTraffic()
            .mapToDouble(run -> (double) run.outage() * run.outageShare().orElse(1.0))
            .sum();
    return nanos == 0
        ? new OutageExtent(0, 1)
        : new OutageExtent(Math.round(outage().middle()), weighted / nanos);
  }

  /** Returns what the worst fault of any seed used of the error budget. */
  public Optional<ErrorBudget.Usage> errorBudget() {
    return ErrorBudget.Usage.worst(
        runs.stream().flatMap(run -> run.errorBudget().stream()).toList());
  }

  /** Returns the worst {@link FaultTime} with this verb over all seeds. */
  public TimeSinceFault timeTo(String verb) {
    return FaultTime.worst(verb, runs.stream().flatMap(run -> run.faultTimes().stream()));
  }

  /** Returns the worst fault impact over all seeds. */
  public FaultImpactSummary harm() {
    return FaultImpactSummary.worst(runs.stream().map(RunSummary::harm).toList());
  }

  /**
   * Returns the worst value over all seeds that a gate with {@code window} or {@code during}
   * measured. That value decides whether this grid point passes the gate.
   */
  public Optional<WorstSloGateMeasurement> worst(String gate) {
    return judged(gate)
        .max(
            Comparator.comparingDouble(figure ->
                figure.span().measure() == WorstSpan.Measure.LATENCY
                    ? figure.span().value()
                    : -figure.span().value()));
  }

  /** Returns the {@link #worst} value of a gate with its minimum and maximum over all seeds. */
  public Optional<SeedSpread> aroundWorst(String gate) {
    DoubleSummaryStatistics all =
        judged(gate).mapToDouble(figure -> figure.span().value()).summaryStatistics();
    return worst(gate)
        .map(figure -> new SeedSpread(all.getMin(), figure.span().value(), all.getMax()));
  }

  private Stream<WorstSloGateMeasurement> judged(String gate) {
    return runs.stream().flatMap(run -> run.judgedBy(gate).stream());
  }

  private Stream<RunSummary> withTraffic() {
    return runs.stream().filter(run -> run.due() > 0);
  }

  /** Summarizes the checks, such as {@code missed: latency.p99 (2 of 5 seeds)}. */
  public String checks() {
    if (runs.isEmpty()) {
      return "not run";
    }
    CheckStatus standing = standing();
    List<RunSummary> worstRuns = runs.stream().filter(run -> run.standing() == standing).toList();
    Map<String, Long> misses =
        worstRuns.stream()
            .flatMap(run ->
                run.failed().stream().limit(standing == CheckStatus.BROKEN ? 1 : Long.MAX_VALUE))
            .collect(
                Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
    if (misses.values().stream().allMatch(count -> count == worstRuns.size())) {
      String names = String.join(", ", misses.keySet());
      return standing.word()
          + (names.isEmpty() ? "" : ": " + names)
          + (worstRuns.size() == seeds ? "" : ofSeeds(worstRuns.size()))
          + (holdsUntested() ? UNTESTED : "");
    }
    return misses.entrySet().stream()
        .map(each -> each.getKey() + ofSeeds(each.getValue()))
        .collect(Collectors.joining(", ", standing.word() + ": ", ""));
  }

  private String ofSeeds(long count) {
    return " (" + count + " of " + seeds + " seeds)";
  }
}
