package dev.faultline.output.sweep;

import dev.faultline.comparison.Lead;
import dev.faultline.comparison.RankedFigure;
import dev.faultline.output.terminal.GateLimit;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.sweep.Axis;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.Grid;
import dev.faultline.sweep.Point;
import dev.faultline.sweep.PointResult;
import dev.faultline.sweep.RunSummary;
import dev.faultline.sweep.Series;
import dev.faultline.sweep.SweepResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a sweep shows, in one sentence. It names no winner where seeds alone could explain the
 * difference.
 *
 * @param needsMoreSeeds whether more seeds could change the sentence
 * @param figure the one by which the sentence ranks the settings
 */
record SweepConclusion(String sentence, boolean needsMoreSeeds, Optional<RankedFigure> figure) {
  private SweepConclusion(String sentence, boolean needsMoreSeeds) {
    this(sentence, needsMoreSeeds, Optional.empty());
  }

  static SweepConclusion of(SweepReport report, boolean failsOnMiss) {
    SweepResult result = report.result();
    return badNews(report, failsOnMiss)
        .map(SweepConclusion::certain)
        .orElseGet(() -> new Finder(result).find().withLosses(result));
  }

  /** "All checks hold" must not stand alone above curves that are all failures. */
  private SweepConclusion withLosses(SweepResult result) {
    boolean isUngated =
        result.sweep().points().stream()
            .allMatch(point ->
                ChartThresholds.of(point.scenario().thresholds()).availability().isEmpty());
    return result
        .points()
        .filter(point -> isUngated && point.holdsWithLosses())
        .map(point -> point.availability().middle())
        .min(Double::compare)
        .filter(any -> !figure.equals(Optional.of(RankedFigure.AVAILABILITY)))
        .map(least ->
            new SweepConclusion(
                sentence + "; availability falls to " + NumberFormats.percent(least, Rounding.DOWN),
                needsMoreSeeds,
                figure))
        .orElse(this);
  }

  private static SweepConclusion certain(String sentence) {
    return new SweepConclusion(sentence, false);
  }

  /** Gives the reason for a verdict other than {@code DONE}, in the order of the verdicts. */
  private static Optional<String> badNews(SweepReport report, boolean failsOnMiss) {
    SweepResult result = report.result();
    if (result.hasUnexpected(CheckStatus.BROKEN)) {
      List<RunSummary> broken = unexpected(result, CheckStatus.BROKEN);
      List<String> checks = broken.stream().map(run -> run.failed().getFirst()).distinct().toList();
      return Optional.of(ofAll(broken.size(), result) + " violated " + either(checks));
    }
    if (failsOnMiss && result.failures() > 0) {
      List<SweepResult.Row> failed =
          result
              .rows()
              .filter(
                  row -> row.run().standing() != CheckStatus.UNDECIDED && !row.meetsExpectation())
              .toList();
      boolean areMisses =
          failed.stream()
              .allMatch(row -> row.point().scenario().expect() instanceof Expectation.Pass);
      int undecided = unexpected(result, CheckStatus.UNDECIDED).size();
      return Optional.of(
          ofAll(failed.size(), result)
              + (areMisses ? failing(failedChecks(failed.stream())) : " did not end as expected")
              + (undecided == 0
                  ? ""
                  : ", and " + NumberFormats.count(undecided) + " reached no verdict"));
    }
    return report
        .withErrors()
        .map("The sweep ended "::concat)
        .or(() -> Optional.of(report.progress()).filter(unused -> !result.isComplete()))
        .or(() ->
            Optional.of(unexpected(result, CheckStatus.UNDECIDED).size())
                .filter(count -> count > 0)
                .map(count -> ofAll(count, result) + " reached no verdict"));
  }

  private static String failing(List<String> failed) {
    List<String> checks = failed.stream().filter(RunSummary::isCheck).toList();
    String skipped = "left operations unstarted";
    if (checks.isEmpty()) {
      return " " + skipped + " (" + either(failed) + ")";
    }
    return " failed " + either(checks) + (checks.equals(failed) ? "" : " or " + skipped);
  }

  private static String either(List<String> checks) {
    return checks.size() > 2
        ? checks.getFirst() + " or other checks"
        : WordListFormatter.either(checks);
  }

  private static List<RunSummary> unexpected(SweepResult result, CheckStatus standing) {
    return result
        .rows()
        .map(SweepResult.Row::run)
        .filter(run -> run.standing() == standing && !run.isExpected())
        .toList();
  }

  private static String ofAll(long count, SweepResult result) {
    return NumberFormats.count(count) + " of " + NumberFormats.count(result.rows().count(), "run");
  }

  private static List<String> failedChecks(Stream<SweepResult.Row> rows) {
    return rows.flatMap(row -> row.run().failed().stream()).distinct().toList();
  }

  /** Concludes a complete sweep whose runs all ended as its scenarios allow. */
  private static final class Finder {
    private final SweepResult result;
    private final Grid grid;
    private final long seeds;

    Finder(SweepResult result) {
      this.result = result;
      this.grid = result.sweep().grid();
      this.seeds = result.sweep().seeds().count();
    }

    SweepConclusion find() {
      List<PointResult> points = result.points().toList();
      if (points.size() == 1 || grid.variesOnlyFaults()) {
        return certain(
            allHold()
                ? "All checks hold in " + NumberFormats.count(result.rows().count(), "run")
                : failures());
      }
      if (points.stream().noneMatch(PointResult::holds)) {
        return certain("No setting tried " + goal(false));
      }
      Optional<Series> worst = result.worstCases();
      if (worst.isPresent()) {
        return range(worst.get(), " in every fault case");
      }
      if (result.sweep().isOneLine()) {
        return grid.along().orElseThrow().isLoad() || !allHold()
            ? range(result.lines().getFirst(), "")
            : ranking(points, this::setting, "");
      }
      return ofLines();
    }

    private boolean allHold() {
      return result.points().allMatch(PointResult::holds);
    }

    private String failures() {
      List<String> failed = failedChecks(result.rows());
      return ofAll(
              result.rows().filter(row -> row.run().standing() != CheckStatus.HOLD).count(), result)
          + (failed.isEmpty() ? " reached no verdict" : failing(failed));
    }

    private String where(Series line) {
      Axis along = grid.along().orElseThrow();
      return line.bound(along, grid.name(along))
          .map("with "::concat)
          .orElseGet(
              () -> line.holding(along) + (along.isLoad() ? "" : " (" + grid.name(along) + ")"));
    }

    private String setting(PointResult point) {
      return grid.name(grid.along().orElseThrow()) + " " + point.point().values().getLast();
    }

    /** Says where along the x-axis the checks hold. */
    private SweepConclusion range(Series line, String scope) {
      Axis along = grid.along().orElseThrow();
      if (line.points().stream().noneMatch(PointResult::holds)) {
        return certain("No " + grid.name(along) + " setting tried " + goal(false) + scope);
      }
      List<PointResult> points = line.points();
      boolean isClear =
          IntStream.range(1, points.size())
              .allMatch(i -> isClearStep(points.get(i - 1), points.get(i)));
      String doubt = isClear || seeds == 1 ? oneSeed() : "; other seeds may move this limit";
      return new SweepConclusion(
          "All checks hold" + scope + " " + where(line) + doubt, !isClear || seeds == 1);
    }

    private static boolean isClearStep(PointResult one, PointResult next) {
      return one.holds() == next.holds()
          || (one.holds()
              ? PointDifferences.isClearlyBetter(one, next)
              : PointDifferences.isClearlyBetter(next, one));
    }

    /** Prefers the lines that pass wherever any does; if all do, it ranks them by their figures. */
    private SweepConclusion ofLines() {
      List<Series> best = result.lines().stream().filter(this::holdsWhereAnyDoes).toList();
      List<Series> others = result.lines().stream().filter(line -> !best.contains(line)).toList();
      if (best.isEmpty()
          || others.isEmpty()
          || !others.stream()
              .allMatch(other -> best.stream().allMatch(line -> isClearlyBetter(line, other)))) {
        return ranking(
            result.lines().stream().map(result::focus).toList(),
            result::lineName,
            result.focusName().map(" at "::concat).orElse(""));
      }
      String names = Lead.names(best.stream().map(Series::name).toList());
      String where = grid.along().isPresent() ? " " + where(best.getFirst()) : "";
      return new SweepConclusion(
          "Only " + names + " " + goal(best.size() > 1) + where + oneSeed(), seeds == 1);
    }

    private boolean holdsWhereAnyDoes(Series line) {
      return result
          .points()
          .filter(PointResult::holds)
          .allMatch(point -> line.points().get(point.point().place()).holds());
    }

    private static boolean isClearlyBetter(Series line, Series other) {
      return line.points().stream()
          .filter(PointResult::holds)
          .anyMatch(point -> {
            PointResult rival = other.points().get(point.point().place());
            return !rival.holds() && PointDifferences.isClearlyBetter(point, rival);
          });
    }

    private SweepConclusion ranking(
        List<PointResult> points, Function<PointResult, String> name, String where) {
      if (!points.stream().allMatch(PointResult::hasTraffic)) {
        return certain((allHold() ? "All checks hold with every setting" : failures()) + oneSeed());
      }
      String doNot =
          seeds == 1 ? "one seed does not" : NumberFormats.count(seeds) + " seeds do not";
      return PointDifferences.lead(points)
          .filter(lead -> lead.ahead().stream().allMatch(PointResult::holds))
          .map(lead ->
              new SweepConclusion(
                  lead.describe(name) + where + oneSeed() + (allHold() ? "" : "; " + failures()),
                  seeds == 1,
                  Optional.of(lead.figure())))
          .orElseGet(() ->
              new SweepConclusion(
                  allHold()
                      ? "All checks hold; no clear winner"
                          + PointDifferences.noWinnerDetail(points)
                          + where
                          + oneSeed()
                      : failures() + "; " + doNot + " show which setting is best",
                  true));
    }

    /** Words what a passing point achieves: the limit of a gate, if no other check ever fails. */
    private String goal(boolean isPlural) {
      List<String> failed = failedChecks(result.rows());
      boolean areAllMisses =
          result
              .points()
              .allMatch(point -> point.holds() || point.standing() == CheckStatus.MISSED);
      List<GateLimit> limits =
          GateLimit.common(result.sweep().points().stream().map(Point::scenario).toList()).stream()
              .filter(limit -> areAllMisses && failed.equals(List.of(limit.check())))
              .toList();
      return limits.size() == 1
          ? (isPlural ? "keep " : "keeps ") + limits.getFirst().describe()
          : (isPlural ? "pass" : "passes") + " all checks";
    }

    private String oneSeed() {
      return seeds == 1 ? " (one seed)" : "";
    }
  }
}
