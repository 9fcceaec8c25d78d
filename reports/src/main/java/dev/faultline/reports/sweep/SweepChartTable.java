package dev.faultline.reports.sweep;

import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.reports.plot.SeedSpread;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** A table in a sweep chart, with a row per combination of settings; drawn column by column. */
record SweepChartTable(ChartPainter pen, List<Entry> entries) {

  private static final int HEAD = 28;
  private static final int BODY = SweepChartLayout.TOP + HEAD;
  private static final int ROW = 34;

  /** Returns the y coordinate of the table's bottom edge. */
  static int bottom(List<Entry> entries) {
    return BODY + ROW * entries.size();
  }

  /** Returns the width that a text column needs, up to a maximum. */
  double width(Function<Entry, String> text, double most) {
    return Math.min(most, entries.stream().map(text).mapToDouble(pen::width).max().orElse(0) + 2);
  }

  void rules(double left) {
    for (int row = 0; row <= entries.size(); row++) {
      double y = BODY + row * ROW;
      pen.in(row == 0 ? ChartStyle.AXIS : ChartStyle.GRID).rule(left, y, SweepChartLayout.RIGHT, y);
    }
  }

  void names(double left, double room) {
    each((entry, y) -> pen.text(entry.name(), left, y, room));
  }

  void ranks(double right) {
    each((entry, y) -> pen.bold().before(Integer.toString(entries.indexOf(entry) + 1), right, y));
  }

  /** Draws each name with a sample of its line style. */
  void legend(double left, double room) {
    each((entry, y) -> new LineStyle(entry.number()).label(pen, entry.name(), left, y, room));
  }

  void percentile(double percent, double right) {
    numbers(
        "p" + NumberFormats.plain(percent),
        right,
        percent == 99 ? pen.bold() : pen,
        point -> MetricAxisScale.time(point.percentile(percent).middle()));
  }

  void availability(double right) {
    numbers(
        "available",
        right,
        pen,
        point -> NumberFormats.percent(point.availability().middle(), Rounding.DOWN));
  }

  void numbers(
      String heading, double right, ChartPainter textPen, Function<Measured, String> cell) {
    pen.muted().before(heading, right, headY());
    each((entry, y) -> textPen.before(cell.apply(entry.point()), right, y));
  }

  /** Draws the last column, which holds the check results; long texts wrap onto a second line. */
  void checks(String heading, double left) {
    double room = SweepChartLayout.RIGHT - left;
    pen.muted().text(heading, left, headY());
    each((entry, y) -> {
      ChartPainter textPen = entry.point().holds() ? pen : pen.in(ChartStyle.VERMILION_TEXT);
      String text = entry.checks();
      int cut =
          text.contains(" (") ? text.indexOf(" (") : text.lastIndexOf(' ', text.length() / 2 + 4);
      if (textPen.width(text) <= room || cut < 0) {
        textPen.text(text, left, y, room);
      } else {
        textPen.text(text.substring(0, cut), left, y - 7, room);
        textPen.in(ChartStyle.LANE_FONT).text(text.substring(cut + 1), left, y + 8, room);
      }
    });
  }

  /** Draws a bar per row with a whisker for the range over seeds, and the scale below. */
  void bars(
      String heading,
      double left,
      double width,
      MetricAxisScale scale,
      Function<Measured, SeedSpread> measure,
      Predicate<Measured> isGood) {
    DoubleUnaryOperator x = value -> left + width * Math.min(1, scale.at(value));
    pen.bold().text(heading, left, headY());
    for (AxisTicks.Tick tick : scale.ticks()) {
      double at = x.applyAsDouble(tick.value());
      pen.in(ChartStyle.GRID).rule(at, BODY + 1, at, end());
      pen.muted().centred(tick.label(), at, end() + 11);
    }
    each((entry, y) -> {
      SeedSpread value = measure.apply(entry.point());
      pen.in(isGood.test(entry.point()) ? ChartStyle.SKY_BLUE : ChartStyle.OUTAGE_BAR)
          .box(left, y - 9, x.applyAsDouble(value.middle()) - left, 18);
      if (scale.at(value.middle()) > 1) {
        pen.before(MetricAxisScale.time(value.middle()) + " →", left + width - 4, y);
      } else if (value.low() < value.high()) {
        whisker(
            x.applyAsDouble(value.low()),
            x.applyAsDouble(value.high()),
            y,
            scale.at(value.high()) > 1);
      }
    });
  }

  private void whisker(double from, double to, double y, boolean isCut) {
    pen.rule(from, y, to, y);
    pen.rule(from, y - 4, from, y + 4);
    if (!isCut) {
      pen.rule(to, y - 4, to, y + 4);
    }
  }

  /** Draws a vertical line across all rows, labelled below the scale. */
  void mark(String name, double x) {
    pen.dashes(x, BODY, x, end() + 3);
    pen.in(ChartStyle.LABEL_FONT).centred(name, x, end() + 26);
  }

  private void each(BiConsumer<Entry, Double> cell) {
    for (int row = 0; row < entries.size(); row++) {
      cell.accept(entries.get(row), BODY + (row + 0.5) * ROW);
    }
  }

  static double headY() {
    return BODY - HEAD / 2.0;
  }

  private double end() {
    return bottom(entries);
  }
}
