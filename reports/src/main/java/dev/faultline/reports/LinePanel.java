package dev.faultline.reports;

import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.SweepView.Stop;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.SeedSpread;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** A line plot with a band for the range over seeds. */
public final class LinePanel {
  /** The margins for the axes and the heading, in pixels. */
  private static final int LEFT = 56;

  private static final int ABOVE = 28;
  private static final int BELOW = 52;
  private static final int INSET = 24;

  /** Overlapping symbols are offset by this much, so that identical lines all stay visible. */
  private static final double STAGGER = 6;

  private static final int MIN_SYMBOL_GAP = 14;
  private static final int NUMBER_HEIGHT = 13;

  private final ChartPainter pen;
  private final Rectangle2D area;
  private final Along along;
  private final MetricAxisScale scale;
  private final boolean isToScale;

  /** A data point of a curve; {@code place} is the index of its value on the x axis. */
  public record Dot(int place, SeedSpread value, boolean isFilled) {}

  public record Curve(LineStyle style, List<Dot> dots) {
    /** Returns the curve of one measure for each line of the sweep. */
    public static List<Curve> of(SweepView view, Function<Measured, SeedSpread> measure) {
      Function<Measured, Dot> dot =
          point -> new Dot(point.place(), measure.apply(point), point.holds());
      return view.lines().stream()
          .map(line ->
              new Curve(new LineStyle(line.number()), line.points().stream().map(dot).toList()))
          .toList();
    }
  }

  /** Creates a plot that fills {@code room}, including its axes and heading. */
  public LinePanel(ChartPainter pen, Rectangle2D room, Along along, MetricAxisScale scale) {
    this.pen = pen;
    this.area =
        new Rectangle2D.Double(
            room.getX() + LEFT,
            room.getY() + ABOVE,
            room.getWidth() - LEFT,
            room.getHeight() - ABOVE - BELOW);
    this.along = along;
    this.scale = scale;
    this.isToScale = isToScale(along.stops());
  }

  /** Returns false if x values such as 1, 10, 100, 1000 would bunch up and need even spacing. */
  private static boolean isToScale(List<Stop> stops) {
    double span = stops.getLast().position() - stops.getFirst().position();
    return stops.get(stops.size() / 2).position() - stops.getFirst().position() > span / 6;
  }

  /** Draws the curves, with the first one on top. */
  public void draw(String heading, List<Curve> curves, Optional<AxisTicks.Tick> limit) {
    pen.bold().text(heading, area.getX(), headingY(), area.getWidth());
    drawScale();
    drawStops();
    curves.forEach(this::drawBand);
    limit.ifPresent(tick -> drawLimit(tick, heading));
    curves.reversed().forEach(this::drawLine);
    double gap = (area.getWidth() - 2 * INSET) / (along.stops().size() - 1);
    double stagger = Math.min(STAGGER, Math.min(gap / 2, 2.0 * INSET) / curves.size());
    for (int i = curves.size() - 1; i >= 0; i--) {
      drawSymbols(curves.get(i), curves, (int) Math.ceil(MIN_SYMBOL_GAP / gap), stagger);
    }
  }

  /** Numbers the curves from 1 at their right ends, and separates numbers that would overlap. */
  public void number(List<Curve> curves) {
    ToDoubleFunction<Curve> end = curve -> y(curve.dots().getLast().value().middle());
    List<Curve> upwards =
        curves.stream().sorted(Comparator.comparingDouble(end).reversed()).toList();
    double y = Double.POSITIVE_INFINITY;
    for (int i = 0; i < upwards.size(); i++) {
      Curve curve = upwards.get(i);
      double highest = area.getY() + (upwards.size() - i) * NUMBER_HEIGHT;
      y = Math.max(highest, Math.min(end.applyAsDouble(curve), y - NUMBER_HEIGHT));
      pen.bold()
          .in(curve.style().color())
          .text(Integer.toString(curves.indexOf(curve) + 1), area.getMaxX() + 2, y);
    }
  }

  /** Shades the background at one value of the x axis. Call it before drawing anything else. */
  public void highlight(int place) {
    pen.in(ChartStyle.band(0)).box(x(place) - 16, area.getY(), 32, area.getHeight());
  }

  private void drawScale() {
    if (scale.hasFailures()) {
      pen.in(ChartStyle.translucent(ChartStyle.VERMILION, 24))
          .box(
              area.getX(),
              area.getY(),
              area.getWidth(),
              area.getHeight() * (1 - MetricAxisScale.FINITE));
    }
    for (AxisTicks.Tick tick : scale.ticks()) {
      double y = y(tick.value());
      pen.in(ChartStyle.GRID).rule(area.getX(), y, area.getMaxX(), y);
      pen.in(ChartStyle.LABEL_FONT).before(tick.label(), area.getX() - 6, y);
    }
  }

  /** Labels the x axis from right to left, skipping labels that do not fit. */
  private void drawStops() {
    double bottom = area.getMaxY();
    ChartPainter small = pen.in(ChartStyle.LABEL_FONT);
    pen.in(ChartStyle.AXIS).rule(area.getX(), bottom, area.getMaxX(), bottom);
    double free = Double.POSITIVE_INFINITY;
    for (int i = along.stops().size() - 1; i >= 0; i--) {
      Stop stop = along.stops().get(i);
      double half = Math.max(small.width(stop.label()), small.width(stop.remark())) / 2 + 2;
      if (!stop.label().isEmpty() && x(i) + half <= free) {
        pen.in(ChartStyle.AXIS).rule(x(i), bottom, x(i), bottom + 4);
        small.centred(stop.label(), x(i), bottom + 13);
        pen.muted().centred(stop.remark(), x(i), bottom + 27);
        free = x(i) - half;
      }
    }
    boolean hasRemarks = along.stops().stream().anyMatch(stop -> !stop.remark().isEmpty());
    pen.muted()
        .centred(
            along.name() + (isToScale ? "" : " (not to scale)"),
            area.getCenterX(),
            bottom + (hasRemarks ? 44 : 32));
  }

  private void drawLimit(AxisTicks.Tick limit, String heading) {
    pen.dashes(area.getX(), y(limit.value()), area.getMaxX(), y(limit.value()));
    // The label goes above the plot, where no line crosses it, unless the heading is in the way.
    ChartPainter small = pen.in(ChartStyle.LABEL_FONT);
    String name = "limit " + limit.label();
    double left = area.getMaxX() - small.width(name);
    if (left - 33 < area.getX() + pen.bold().width(heading)) {
      small.text(name, left, y(limit.value()) + (scale.at(limit.value()) > 0.5 ? 9 : -9));
      return;
    }
    small.text(name, left, headingY());
    small.dashes(left - 29, headingY(), left - 6, headingY());
  }

  private double headingY() {
    return area.getY() - ABOVE / 2.0;
  }

  private void drawBand(Curve curve) {
    Path2D band = path(curve.dots(), SeedSpread::high);
    band.append(path(curve.dots().reversed(), SeedSpread::low), true);
    pen.in(ChartStyle.translucent(curve.style().color(), 36)).fill(band);
  }

  private void drawLine(Curve curve) {
    pen.in(curve.style().color())
        .draw(path(curve.dots(), SeedSpread::middle), curve.style().stroke());
  }

  private void drawSymbols(Curve curve, List<Curve> all, int every, double stagger) {
    for (int i = curve.dots().size() - 1; i >= 0; i -= every) {
      Dot dot = curve.dots().get(i);
      List<Curve> overlapping = all.stream().filter(other -> covers(other, dot)).toList();
      double offset = stagger * (overlapping.indexOf(curve) - (overlapping.size() - 1) / 2.0);
      curve.style().symbol(pen, x(dot.place()) + offset, y(dot.value().middle()), dot.isFilled());
    }
  }

  private boolean covers(Curve curve, Dot dot) {
    return curve.dots().stream()
        .anyMatch(other ->
            other.place() == dot.place()
                && Math.abs(y(other.value().middle()) - y(dot.value().middle())) < 4);
  }

  private Path2D path(List<Dot> dots, ToDoubleFunction<SeedSpread> value) {
    Path2D path = new Path2D.Double();
    for (Dot dot : dots) {
      double y = y(value.applyAsDouble(dot.value()));
      if (path.getCurrentPoint() == null) {
        path.moveTo(x(dot.place()), y);
      } else {
        path.lineTo(x(dot.place()), y);
      }
    }
    return path;
  }

  private double x(int place) {
    List<Stop> stops = along.stops();
    double first = stops.getFirst().position();
    double share =
        isToScale
            ? (stops.get(place).position() - first) / (stops.getLast().position() - first)
            : place / (stops.size() - 1.0);
    return area.getX() + INSET + share * (area.getWidth() - 2 * INSET);
  }

  private double y(double value) {
    return area.getMaxY() - scale.at(value) * area.getHeight();
  }
}
