package dev.faultline.sweep;

import dev.faultline.check.WorstSpan;
import dev.faultline.reports.JudgedFigure;
import dev.faultline.reports.SeedSpread;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a point over its seeds. Its metrics require {@link #hasTraffic}.
 *
 * @param runs the finished runs, in seed order
 * @param seeds the planned number of runs
 */
public record PointResult(Point point, List<RunSummary> runs, long seeds) {
  /** Ranks points without a violated invariant first, then by p99, then by availability. */
  static int rank(PointResult one, PointResult other) {
    return Comparator.comparing((PointResult each) -> each.standing() == Standing.BROKEN)
        .thenComparingDouble(each -> each.hasTraffic() ? each.latency(99).middle() : Double.NaN)
        .thenComparingDouble(each -> each.hasTraffic() ? -each.availability().middle() : 0)
        .compare(one, other);
  }

  /** Returns the most severe status of its runs so far. */
  public Standing standing() {
    return runs.stream()
        .map(RunSummary::standing)
        .max(Comparator.naturalOrder())
        .orElse(Standing.HOLD);
  }

  /** Returns whether all checks pass on all seeds. */
  public boolean holds() {
    return runs.size() == seeds && standing() == Standing.HOLD;
  }

  /** Returns whether more runs are needed to decide if the point passes. */
  public boolean isOpen() {
    return runs.size() < seeds && standing() == Standing.HOLD;
  }

  /** Returns whether any of its runs had a scheduled operation. */
  public boolean hasTraffic() {
    return withTraffic().findAny().isPresent();
  }

  /** See {@link RunSummary#percentile}. */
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

  /** Returns the worst fault impact over all seeds. */
  public Harm harm() {
    return Harm.worst(runs.stream().map(RunSummary::harm).toList());
  }

  /** Returns the value of a scoped gate under the worst seed, which decides the point's status. */
  public Optional<JudgedFigure> worst(String gate) {
    return judged(gate)
        .max(
            Comparator.comparingDouble(figure ->
                figure.span().measure() == WorstSpan.Measure.LATENCY
                    ? figure.span().value()
                    : -figure.span().value()));
  }

  /** Returns the value of {@link #worst}, together with the range over all seeds. */
  public Optional<SeedSpread> aroundWorst(String gate) {
    DoubleSummaryStatistics all =
        judged(gate).mapToDouble(figure -> figure.span().value()).summaryStatistics();
    return worst(gate)
        .map(figure -> new SeedSpread(all.getMin(), figure.span().value(), all.getMax()));
  }

  private Stream<JudgedFigure> judged(String gate) {
    return runs.stream().flatMap(run -> run.judgedBy(gate).stream());
  }

  private Stream<RunSummary> withTraffic() {
    return runs.stream().filter(run -> run.due() > 0);
  }

  /** Its checks in a few words: {@code missed latency.p99 (2 of 5 seeds)}. */
  public String checks() {
    if (runs.isEmpty()) {
      return "not run";
    }
    Standing standing = standing();
    List<RunSummary> worstRuns = runs.stream().filter(run -> run.standing() == standing).toList();
    Map<String, Long> misses =
        worstRuns.stream()
            .flatMap(run ->
                run.failed().stream().limit(standing == Standing.BROKEN ? 1 : Long.MAX_VALUE))
            .collect(
                Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
    if (misses.values().stream().allMatch(count -> count == worstRuns.size())) {
      String names = String.join(", ", misses.keySet());
      return standing.word()
          + (names.isEmpty() ? "" : ": " + names)
          + (worstRuns.size() == seeds ? "" : ofSeeds(worstRuns.size()));
    }
    return misses.entrySet().stream()
        .map(each -> each.getKey() + ofSeeds(each.getValue()))
        .collect(Collectors.joining(", ", standing.word() + ": ", ""));
  }

  private String ofSeeds(long count) {
    return " (" + count + " of " + seeds + " seeds)";
  }
}
