package dev.faultline.reports.plot;

import dev.faultline.figures.Panel;
import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Prepares the panels of a run for drawing: sorted, without empty ones, and of bounded size. */
public record ChartPanelPreparer(List<Panel> all) {
  /** The lines of a time series share this many groups of points, which bounds the files' size. */
  private static final int RESOLUTION = 2_000;

  private static final int MIN_RESOLUTION = 100;

  public static ChartPanelPreparer of(RunResult result) {
    return new ChartPanelPreparer(result.measurements().panels());
  }

  /** Returns the time series, in which a gap is {@code NaN}. */
  public List<Panel.TimeSeries> series() {
    return ofType(Panel.TimeSeries.class)
        .filter(series -> values(series).findAny().isPresent())
        .map(ChartPanelPreparer::coarsened)
        .toList();
  }

  public List<Panel.Timeline> timelines() {
    return ofType(Panel.Timeline.class).filter(each -> !each.intervals().isEmpty()).toList();
  }

  public List<Panel.Bars> bars() {
    return ofType(Panel.Bars.class)
        .map(each ->
            new Panel.Bars(
                each.title(),
                each.unit(),
                each.bars().stream().filter(bar -> Double.isFinite(bar.value())).toList()))
        .filter(each -> !each.bars().isEmpty())
        .toList();
  }

  public List<Panel.Curve> curves() {
    return ofType(Panel.Curve.class)
        .map(curve ->
            curve.withPoints(
                sorted(curve.points()).filter(point -> !Double.isNaN(point.y())).toList()))
        .filter(curve -> !curve.points().isEmpty())
        .toList();
  }

  /** Returns the colour of one of the states of a timeline, from 0 for the best to 3. */
  public static int severity(int state, int states) {
    return states == 1 ? 1 : Math.round(3f * state / (states - 1));
  }

  public static DoubleStream values(Panel.TimeSeries series) {
    return series.lines().stream().flatMapToDouble(ChartPanelPreparer::values);
  }

  private static DoubleStream values(Panel.Line line) {
    return line.points().stream().mapToDouble(Panel.Point::y).filter(Double::isFinite);
  }

  /** Returns the lines with the highest peaks, which get the few colours, in their own order. */
  public static List<Panel.Line> highest(Panel.TimeSeries series, int count) {
    List<Panel.Line> highest =
        series.lines().stream()
            .sorted(Comparator.comparingDouble(line -> -values(line).max().orElse(0)))
            .limit(count)
            .toList();
    return series.lines().stream().filter(highest::contains).toList();
  }

  private <P extends Panel> Stream<P> ofType(Class<P> type) {
    return all.stream().filter(type::isInstance).map(type::cast);
  }

  private static Stream<Panel.Point> sorted(List<Panel.Point> points) {
    return points.stream()
        .filter(point -> Double.isFinite(point.x()))
        .map(point -> Double.isFinite(point.y()) ? point : new Panel.Point(point.x(), Double.NaN))
        .sorted(Comparator.comparingDouble(Panel.Point::x));
  }

  private static Panel.TimeSeries coarsened(Panel.TimeSeries series) {
    int resolution = Math.max(MIN_RESOLUTION, RESOLUTION / series.lines().size());
    return new Panel.TimeSeries(
        series.title(),
        series.unit(),
        series.lines().stream()
            .map(line ->
                new Panel.Line(line.name(), coarsened(sorted(line.points()).toList(), resolution)))
            .toList());
  }

  /** Keeps the extremes and the last point of each interval, so that no peak or dip is lost. */
  private static List<Panel.Point> coarsened(List<Panel.Point> points, int resolution) {
    if (points.size() <= resolution) {
      return points;
    }
    double length = points.getLast().x() / resolution;
    Map<Long, List<Panel.Point>> intervals =
        points.stream()
            .collect(
                Collectors.groupingBy(
                    point -> (long) (point.x() / length), TreeMap::new, Collectors.toList()));
    List<Panel.Point> kept = new ArrayList<>();
    for (List<Panel.Point> interval : intervals.values()) {
      List<Panel.Point> chosen =
          List.of(
              Collections.min(interval, Comparator.comparingDouble(Panel.Point::y)),
              Collections.min(interval, Comparator.comparingDouble(point -> -point.y())),
              interval.getLast());
      interval.stream().filter(chosen::contains).forEach(kept::add);
    }
    return kept;
  }
}
