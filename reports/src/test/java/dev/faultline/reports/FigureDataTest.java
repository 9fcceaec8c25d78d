package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Panel.Point;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.reports.plot.CurveArithmetic;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The arithmetic behind the tables and charts of a system's own figures. */
class FigureDataTest {
  private static final Metric TIME = new Metric("time", "time", MetricUnit.NANOSECONDS);

  private static String mean(MetricValue... seeds) {
    return new MetricSpreadOverSeeds(TIME, List.of(seeds)).text();
  }

  private static Panel.Curve curve(Point... points) {
    return new Panel.Curve("fresh", "t", MetricUnit.NANOSECONDS, MetricUnit.SHARE, List.of(points));
  }

  @Test
  void aMeanIsExactOnlyIfAllSeedsAre() {
    MetricValue exact = TIME.exactly(1e9);
    MetricValue bound = TIME.atLeast(2.999e9, "unfinished");
    MetricValue none = TIME.unmeasured("no move");

    assertThat(mean(exact, TIME.exactly(2.999e9))).isEqualTo("2 s");
    assertThat(mean(exact, bound)).isEqualTo(">= 1.99 s");
    assertThat(mean(exact, none)).isEqualTo("1 s (1/2)");
    assertThat(mean(exact, bound, none)).isEqualTo(">= 1.99 s (2/3)");
    assertThat(mean(none, none)).isEqualTo("-");
  }

  @Test
  void curvesAreAveragedOnlyWhereAllSeedsHaveThem() {
    Panel.Curve fine = curve(new Point(0, 0.5), new Point(1, 1), new Point(9, 1));
    Panel.Curve coarse = curve(new Point(0, 0), new Point(2, 1));

    assertThat(CurveArithmetic.mean(List.of(coarse, fine)))
        .contains(curve(new Point(0, 0.25), new Point(1, 0.75)));
  }

  @Test
  void theAxesOfACurveSpreadDecadesAndNines() {
    List<Panel.Curve> curves =
        List.of(
            curve(
                new Point(0, 0.4),
                new Point(1, 0.9),
                new Point(10, 0.999),
                new Point(1000, 0.9999)));
    MetricAxis y = MetricAxis.yOf(curves);

    assertThat(MetricAxis.xOf(curves).ticks()).containsExactly(0.0, 1.0, 10.0, 100.0, 1000.0);
    assertThat(MetricAxis.xOf(curves).at(0)).isZero();
    assertThat(y.at(0.9999) - y.at(0.999)).isGreaterThan(0.15);
    assertThat(y.at(0.4)).isPositive();
  }

  @Test
  void aLongSeriesKeepsItsPeakAndItsDip() {
    List<Point> points =
        new ArrayList<>(IntStream.range(0, 50_000).mapToObj(i -> new Point(i, 5)).toList());
    List<Point> extremes = List.of(new Point(1002.5, 9), new Point(1004.5, 1));
    points.addAll(extremes);
    points.add(new Point(1006.5, Double.NaN));
    Panel series =
        new Panel.TimeSeries("load", MetricUnit.COUNT, List.of(new Panel.Line("n1", points)));

    assertThat(
            new ChartPanelPreparer(List.of(series)).series().getFirst().lines().getFirst().points())
        .hasSizeLessThan(7_000)
        .containsAll(extremes);
  }
}
