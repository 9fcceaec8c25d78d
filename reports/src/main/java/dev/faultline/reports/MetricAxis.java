package dev.faultline.reports;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Panel;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartPanelPreparer;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.NinesScale;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An axis of a panel, for images and the report page.
 *
 * @param position maps a value to its place, from 0 at the start of the axis to 1 at its end
 */
public record MetricAxis(MetricUnit unit, DoubleUnaryOperator position, List<Double> ticks) {
  private static final int STEPS = 4;
  private static final int CURVE_STEPS = 8;

  /** The distance from zero to the least positive value of a logarithmic axis, in decades. */
  private static final double ZERO_GAP = 0.4;

  public static MetricAxis ofSeries(List<Panel.TimeSeries> all) {
    return linear(
        all.getFirst().unit(), all.stream().flatMapToDouble(ChartPanelPreparer::values), STEPS);
  }

  public static MetricAxis ofBars(List<Panel.Bars> all) {
    return linear(
        all.getFirst().unit(),
        all.stream().flatMap(each -> each.bars().stream()).mapToDouble(Panel.Bar::value),
        STEPS);
  }

  /** Returns the x axis of curves; it is logarithmic if most points would crowd at its start. */
  public static MetricAxis xOf(List<Panel.Curve> curves) {
    MetricUnit unit = curves.getFirst().xUnit();
    double[] all = points(curves).mapToDouble(Panel.Point::x).distinct().sorted().toArray();
    double greatest = all[all.length - 1];
    double least = Arrays.stream(all).filter(x -> x > 0).min().orElse(greatest);
    boolean isCrowded =
        all[0] >= 0 && greatest >= 100 * least && all[all.length / 2] < greatest / 6;
    return isCrowded
        ? logarithmic(unit, least, greatest, all[0] == 0)
        : linear(unit, Arrays.stream(all), CURVE_STEPS);
  }

  /** Returns the y axis of curves; it counts nines if a share comes close to 100 %. */
  public static MetricAxis yOf(List<Panel.Curve> curves) {
    MetricUnit unit = curves.getFirst().unit();
    double[] all = points(curves).mapToDouble(Panel.Point::y).toArray();
    if (unit != MetricUnit.SHARE || Arrays.stream(all).noneMatch(y -> y >= 0.99 && y < 1)) {
      return linear(unit, Arrays.stream(all), CURVE_STEPS);
    }
    NinesScale nines = NinesScale.around(Arrays.stream(all));
    List<Double> ticks =
        new ArrayList<>(nines.ticks().stream().map(AxisTicks.Tick::value).toList());
    if (nines.first() == 0) {
      ticks.add(1, 0.5);
    }
    return new MetricAxis(unit, nines::at, ticks);
  }

  private static Stream<Panel.Point> points(List<Panel.Curve> curves) {
    return curves.stream().flatMap(curve -> curve.points().stream());
  }

  private static MetricAxis linear(MetricUnit unit, DoubleStream values, int steps) {
    DoubleSummaryStatistics range =
        DoubleStream.concat(values, DoubleStream.of(0)).summaryStatistics();
    double least = range.getMin();
    double length = range.getMax() > least ? range.getMax() - least : 1;
    boolean isWhole =
        unit == MetricUnit.COUNT || unit == MetricUnit.BYTES || unit == MetricUnit.NANOSECONDS;
    double step = Math.max(AxisTicks.step(length, steps), isWhole && length >= 1 ? 1 : 0);
    long first = (long) Math.floor(least / step);
    long last = (long) Math.ceil((least + length) / step - 1e-9);
    return new MetricAxis(
        unit,
        value -> (value / step - first) / (last - first),
        LongStream.rangeClosed(first, last).mapToObj(i -> i * step).toList());
  }

  private static MetricAxis logarithmic(
      MetricUnit unit, double least, double greatest, boolean hasZero) {
    double from = StrictMath.log10(least) - (hasZero ? ZERO_GAP : 0);
    double to = StrictMath.log10(greatest);
    List<Double> ticks = new ArrayList<>(hasZero ? List.of(0.0) : List.of());
    for (int power = (int) Math.ceil(StrictMath.log10(least)); power <= to; power++) {
      ticks.add(StrictMath.pow(10, power));
    }
    return new MetricAxis(
        unit, value -> Math.max(0, (StrictMath.log10(value) - from) / (to - from)), ticks);
  }

  public double at(double value) {
    return position.applyAsDouble(value);
  }

  double x(double value, Rectangle2D area) {
    return area.getX() + at(value) * area.getWidth();
  }

  double y(double value, Rectangle2D area) {
    return area.getMaxY() - at(value) * area.getHeight();
  }

  /** Draws this axis to the left of an area, and its grid lines across the area. */
  void drawLeftOf(ChartPainter pen, Rectangle2D area) {
    for (double tick : ticks) {
      double y = y(tick, area);
      pen.in(ChartStyle.GRID).rule(area.getX(), y, area.getMaxX(), y);
      pen.in(ChartStyle.LABEL_FONT).before(unit.format(tick), area.getX() - 6, y);
    }
  }
}
