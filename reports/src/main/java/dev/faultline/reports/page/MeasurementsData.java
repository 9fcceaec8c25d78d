package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.Panel;
import dev.faultline.reports.MetricAxis;
import dev.faultline.reports.TimelineLayout;
import dev.faultline.reports.plot.ChartPanelPreparer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A system's own figures; {@code reports/page/src/measurements/data.ts} documents each field. */
record MeasurementsData(
    List<MetricReportSection.Row> rows,
    List<Value> values,
    List<Series> series,
    List<Timeline> timelines,
    List<Plot> plots,
    long until,
    String lostOperations) {
  /** The size of the page's palette. */
  private static final int COLORS = 6;

  record Value(String name, String text, String caveat) {}

  record Tick(float at, String text) {}

  record Series(String title, List<Tick> ticks, List<Line> lines) {}

  record Line(String name, int colour, List<List<Object>> points) {}

  record Timeline(
      String title,
      List<String> kinds,
      Optional<List<Integer>> severities,
      List<TimelineLayout.Lane> lanes,
      List<Interval> intervals) {}

  record Interval(int row, int kind, long from, long to, String label) {}

  record Plot(
      String title,
      Optional<Float> barsFrom,
      String xLabel,
      List<Tick> xTicks,
      List<Tick> yTicks,
      List<Mark> marks) {}

  record Mark(float x, float y, String text) {}

  /** Returns nothing for a system that has nothing to show. */
  static Optional<MeasurementsData> ifAny(Measurements measured) {
    return Optional.of(of(measured))
        .filter(data -> !measured.isEmpty() || !data.rows().isEmpty() || data.until() > 0);
  }

  static MeasurementsData of(Measurements measured) {
    List<MetricReportSection.Chart> charts = measured.charts(false);
    ChartPanelPreparer panels =
        new ChartPanelPreparer(
            Stream.concat(
                    charts.stream().flatMap(chart -> chart.panels().stream()),
                    measured.panels().stream())
                .toList());
    return new MeasurementsData(
        measured.sectionsAt(MetricReportSection.Position.SYSTEM).stream()
            .flatMap(section -> section.format().rows().stream())
            .toList(),
        measured.withoutInapplicable().values().stream()
            .map(
                value -> new Value(value.metric().label(), value.text(), value.caveat().orElse("")))
            .toList(),
        panels.series().stream().map(MeasurementsData::series).toList(),
        panels.timelines().stream().map(MeasurementsData::timeline).toList(),
        Stream.concat(
                panels.curves().stream().map(MeasurementsData::curve),
                panels.bars().stream().map(MeasurementsData::bars))
            .toList(),
        micros(charts.stream().mapToLong(MetricReportSection.Chart::until).max().orElse(0)),
        measured.word(MetricReportSection.Term.LOST_OPERATIONS));
  }

  private static Series series(Panel.TimeSeries series) {
    MetricAxis axis = MetricAxis.ofSeries(List.of(series));
    List<Panel.Line> named = ChartPanelPreparer.highest(series, COLORS);
    return new Series(
        series.title(),
        ticks(axis),
        series.lines().stream()
            .map(line ->
                new Line(
                    line.name(),
                    named.indexOf(line),
                    line.points().stream().map(point -> step(point, axis)).toList()))
            .toList());
  }

  private static List<Object> step(Panel.Point point, MetricAxis axis) {
    long time = micros((long) point.x());
    return Double.isNaN(point.y())
        ? List.of(time)
        : List.of(time, (float) axis.at(point.y()), axis.unit().format(point.y()));
  }

  private static Timeline timeline(Panel.Timeline timeline) {
    int kinds = timeline.kinds().size();
    TimelineLayout layout = TimelineLayout.of(timeline);
    return new Timeline(
        timeline.title(),
        timeline.kinds(),
        Optional.of(
                IntStream.range(0, kinds)
                    .mapToObj(i -> ChartPanelPreparer.severity(i, kinds))
                    .toList())
            .filter(any -> timeline.showsStates()),
        layout.lanes(),
        layout.bars().stream().map(bar -> interval(bar, timeline.kinds())).toList());
  }

  private static Interval interval(TimelineLayout.Bar bar, List<String> kinds) {
    Panel.Interval each = bar.interval();
    return new Interval(
        bar.row(),
        kinds.indexOf(each.kind()),
        micros(each.from()),
        micros(each.to()),
        each.label());
  }

  private static Plot curve(Panel.Curve curve) {
    MetricAxis x = MetricAxis.xOf(List.of(curve));
    MetricAxis y = MetricAxis.yOf(List.of(curve));
    List<Mark> marks =
        curve.points().stream()
            .map(point ->
                new Mark(
                    (float) x.at(point.x()),
                    (float) y.at(point.y()),
                    x.unit().format(point.x()) + ": " + y.unit().format(point.y())))
            .toList();
    return new Plot(curve.title(), Optional.empty(), curve.xLabel(), ticks(x), ticks(y), marks);
  }

  private static Plot bars(Panel.Bars panel) {
    MetricAxis y = MetricAxis.ofBars(List.of(panel));
    List<Tick> names = new ArrayList<>();
    List<Mark> marks = new ArrayList<>();
    for (Panel.Bar bar : panel.bars()) {
      float x = (marks.size() + 0.5f) / panel.bars().size();
      names.add(new Tick(x, bar.name()));
      marks.add(
          new Mark(x, (float) y.at(bar.value()), bar.name() + ": " + y.unit().format(bar.value())));
    }
    return new Plot(panel.title(), Optional.of((float) y.at(0)), "", names, ticks(y), marks);
  }

  private static List<Tick> ticks(MetricAxis axis) {
    return axis.ticks().stream()
        .map(tick -> new Tick((float) axis.at(tick), axis.unit().format(tick)))
        .toList();
  }
}
