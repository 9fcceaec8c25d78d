package dev.faultline.output.sweep;

import dev.faultline.comparison.Lead;
import dev.faultline.comparison.RankedFigure;
import dev.faultline.comparison.RankedFigure.Sample;
import dev.faultline.sweep.CheckStatus;
import dev.faultline.sweep.PointResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which points of a sweep differ by more than their seeds alone explain. */
final class PointDifferences {
  private PointDifferences() {}

  static Optional<Lead<PointResult>> lead(List<PointResult> points) {
    return Lead.among(points, PointDifferences::samples);
  }

  static String noWinnerDetail(List<PointResult> points) {
    return Lead.noWinnerDetail(points, PointDifferences::samples);
  }

  /** Returns whether one point passes and the other fails for a reason other than chance. */
  static boolean isClearlyBetter(PointResult passing, PointResult failing) {
    return RankedFigure.ranksLower(failures(passing), failures(failing))
        || failedFigures(failing)
            .anyMatch(figure -> figure.separates(samples(passing), samples(failing)));
  }

  /** A difference in latency says nothing of a gate on another figure, such as lost writes. */
  private static Stream<RankedFigure> failedFigures(PointResult point) {
    boolean isOfService =
        point.runs().stream()
            .flatMap(run -> run.failed().stream())
            .anyMatch(check -> check.startsWith("latency") || check.startsWith("availability"));
    return isOfService ? Stream.of(RankedFigure.values()) : Stream.of(RankedFigure.AVAILABILITY);
  }

  private static List<Double> failures(PointResult point) {
    return point.runs().stream()
        .map(run -> run.standing() == CheckStatus.HOLD ? 0.0 : 1.0)
        .toList();
  }

  private static List<Sample> samples(PointResult point) {
    return point.runs().stream()
        .filter(run -> run.due() > 0)
        .map(run ->
            Sample.of(
                point.point().scenario(),
                run.due(),
                run.succeeded(),
                run.percentile(50),
                run.percentile(99),
                /* mayBeUnlucky= */ run.outage() > 0))
        .toList();
  }
}
