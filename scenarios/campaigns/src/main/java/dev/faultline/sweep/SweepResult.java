package dev.faultline.sweep;

import dev.faultline.execution.FaultTime;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.SweepView;
import dev.faultline.scenario.Expectation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The results of a possibly incomplete sweep, in grid order. */
public record SweepResult(Sweep sweep, List<Series> lines) {
  /** A finished run of a sweep, with its grid point. */
  public record Row(Point point, RunSummary run) {
    /** Returns whether the run ended as expected, counting a missed threshold as a violation. */
    public boolean meetsExpectation() {
      return switch (point.scenario().expect()) {
        case Expectation.Pass pass -> run.standing() == CheckStatus.HOLD;
        case Expectation.Undecided undecided -> run.standing() == CheckStatus.UNDECIDED;
        case Expectation.Broken broken ->
            run.standing() != CheckStatus.UNDECIDED
                && run.failed().stream().filter(RunSummary::isCheck).anyMatch(broken::covers);
      };
    }
  }

  /**
   * Counts the runs that did not end as their scenario expects. A missed threshold counts as a
   * violation, and undecided runs are ignored.
   */
  public long failures() {
    return rows()
        .filter(row -> row.run().standing() != CheckStatus.UNDECIDED && !row.meetsExpectation())
        .count();
  }

  /** Returns the distinct gates with {@code window} or {@code during} of all grid points. */
  public List<SweepView.Gate> gates() {
    Map<String, SweepView.Gate> gates = new LinkedHashMap<>();
    for (Point point : sweep.points()) {
      ChartThresholds.scoped(point.scenario().thresholds())
          .forEach(gate -> gates.putIfAbsent(gate.key(), gate));
    }
    return List.copyOf(gates.values());
  }

  public Stream<PointResult> points() {
    return lines.stream().flatMap(line -> line.points().stream());
  }

  public Stream<Row> rows() {
    return points().flatMap(point -> point.runs().stream().map(run -> new Row(point.point(), run)));
  }

  public boolean isComplete() {
    return rows().count() == sweep.size();
  }

  /**
   * Returns the sweep with the x-axis value chosen at which its lines are ranked, unless it already
   * has one. That is the highest value that any line sustains, because a ranking at a value that
   * overloads all lines would be meaningless.
   */
  public Sweep focused() {
    if (sweep.at().isPresent() || sweep.isOneLine()) {
      return sweep;
    }
    Optional<Integer> highest =
        points()
            .filter(point -> point.hasTraffic() && Double.isFinite(point.latency(99).middle()))
            .max(
                Comparator.comparing((PointResult point) -> point.standing() == CheckStatus.HOLD)
                    .thenComparingInt(point -> point.point().place()))
            .map(point -> point.point().place());
    return new Sweep(sweep.grid(), sweep.points(), sweep.seeds(), highest);
  }

  /** Returns the result of a line at the x-axis value at which lines are ranked. */
  public PointResult focus(Series line) {
    return line.points().get(sweep.focus());
  }

  /** Names the x-axis value at which lines are ranked, such as {@code rate 900/s}, if any. */
  public Optional<String> focusName() {
    return sweep
        .grid()
        .along()
        .map(axis -> sweep.grid().name(axis) + " " + axis.values().get(sweep.focus()));
  }

  /** Returns the lines, the best first, by their results at {@link Sweep#focus}. */
  public List<Series> ranking() {
    return lines.stream().sorted(Comparator.comparing(this::focus, PointResult::rank)).toList();
  }

  /**
   * Returns a line of the worst point at each x-axis value, if the lines are {@linkplain
   * Grid#hasFaultCases fault cases}. Its checks hold where those of all lines do.
   */
  public Optional<Series> worstCases() {
    if (!sweep.grid().hasFaultCases()) {
      return Optional.empty();
    }
    List<PointResult> worst =
        IntStream.range(0, sweep.grid().pointsPerLine())
            .mapToObj(place -> lines.stream().map(line -> line.points().get(place)))
            .map(points -> points.max(PointResult.BY_SEVERITY).orElseThrow())
            .toList();
    return Optional.of(new Series("", worst));
  }

  /** Describes the x-axis values at which the checks of all {@linkplain #worstCases cases} hold. */
  public Optional<String> holdingInAllCases() {
    return worstCases().map(worst -> worst.holding(sweep.grid().along().orElseThrow(), points()));
  }

  /** Names the skipped sizes that might be smaller answers, such as {@code 2 and 16 replicas}. */
  public List<String> gapsBelowAnswers() {
    List<Series> answering = worstCases().map(List::of).orElse(lines);
    return sweep.grid().along().stream()
        .flatMap(along -> answering.stream().flatMap(line -> line.gapBelowAnswer(along).stream()))
        .distinct()
        .toList();
  }

  /** Returns the points with traffic, the worst first, if the lines and x values are all faults. */
  public List<PointResult> worstFaults() {
    if (sweep.isOneLine() || !sweep.grid().variesOnlyFaults()) {
      return List.of();
    }
    return points()
        .filter(PointResult::hasTraffic)
        .sorted(PointResult.BY_SEVERITY.thenComparing(PointResult::rank).reversed())
        .toList();
  }

  /** Returns the name of the line that a point belongs to. */
  public String lineName(PointResult point) {
    return sweep.grid().lineName(point.point().values());
  }

  /** Returns whether any run unexpectedly ended with this status. */
  public boolean hasUnexpected(CheckStatus standing) {
    return rows().map(Row::run).anyMatch(run -> run.standing() == standing && !run.isExpected());
  }

  /**
   * Returns one example run for each check status other than a pass, the most severe status first.
   * It prefers unexpected runs, and then the lowest x-axis value.
   */
  public List<Row> examples() {
    Comparator<Row> telling =
        Comparator.comparing((Row row) -> row.run().isExpected())
            .thenComparingInt(row -> row.point().place());
    return Stream.of(CheckStatus.BROKEN, CheckStatus.MISSED, CheckStatus.UNDECIDED)
        .flatMap(standing ->
            rows().filter(row -> row.run().standing() == standing).min(telling).stream())
        .toList();
  }

  /** Returns the verbs of the {@link FaultTime}s that any run has. */
  public List<String> faultTimeVerbs() {
    return FaultTime.verbs(rows().flatMap(row -> row.run().faultTimes().stream()));
  }

  /** Returns whether a test is true of every point that had operations and passes its checks. */
  public boolean allPassing(Predicate<PointResult> test) {
    return points().filter(point -> point.holds() && point.hasTraffic()).allMatch(test);
  }
}
