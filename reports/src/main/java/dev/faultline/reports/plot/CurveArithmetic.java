package dev.faultline.reports.plot;

import dev.faultline.figures.Panel;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Arithmetic on curves whose points are sorted by x. */
public final class CurveArithmetic {
  private CurveArithmetic() {}

  /** Returns the mean of the curves, over the range of x that all of them cover. */
  public static Optional<Panel.Curve> mean(List<Panel.Curve> curves) {
    return curves.stream()
        .max(Comparator.comparingInt(curve -> curve.points().size()))
        .map(finest ->
            finest.withPoints(
                finest.points().stream()
                    .map(point -> meanAt(curves, point.x()))
                    .filter(point -> !Double.isNaN(point.y()))
                    .toList()))
        .filter(mean -> !mean.points().isEmpty());
  }

  private static Panel.Point meanAt(List<Panel.Curve> curves, double x) {
    return new Panel.Point(
        x,
        SeedSpread.aroundMean(curves.stream().mapToDouble(curve -> interpolate(curve.points(), x)))
            .middle());
  }

  /** Interpolates linearly; the result is {@code NaN} outside the points. */
  private static double interpolate(List<Panel.Point> points, double x) {
    int found =
        Collections.binarySearch(
            points, new Panel.Point(x, 0), Comparator.comparingDouble(Panel.Point::x));
    if (found >= 0) {
      return points.get(found).y();
    }
    int next = -found - 1;
    if (next == 0 || next == points.size()) {
      return Double.NaN;
    }
    Panel.Point left = points.get(next - 1);
    Panel.Point right = points.get(next);
    return left.y() + (right.y() - left.y()) * (x - left.x()) / (right.x() - left.x());
  }
}
