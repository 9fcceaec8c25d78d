package dev.faultline.reports.sweep;

import dev.faultline.reports.MetricAxisScale;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.SweepView.Along;
import dev.faultline.reports.SweepView.Cases;
import dev.faultline.reports.SweepView.Line;
import dev.faultline.reports.SweepView.Measured;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.Comparator;
import java.util.List;

/** The main chart of a sweep over fault cases: a row for each case, a column for each x value. */
record SweepFaultCaseGrid(SweepView view, Along along, Cases cases) {
  private static final int MAX_ROWS = 40;
  private static final int NAMES = 300;
  private static final int GAP = 24;
  private static final int ROW = 44;
  private static final int BODY = SweepChartLayout.TOP + 28;
  private static final int CELL_MARGIN = 2;

  SweepChartLayout layout() {
    List<Line> rows = rows();
    String omitted =
        rows.size() < cases.lines().size()
            ? " The worst "
                + rows.size()
                + " of "
                + NumberFormats.count(cases.lines().size(), "case")
                + "."
            : "";
    String seeds =
        view.seeds() == 1
            ? "One seed: small differences may be noise."
            : "Availability is the mean of " + NumberFormats.count(view.seeds(), "seed") + ".";
    return new SweepChartLayout(
        view,
        "Where all checks hold " + cases.answer(),
        "Availability and p99 latency of all operations. Orange: not all checks hold. "
            + seeds
            + omitted,
        BODY + ROW * rows.size(),
        pen -> draw(pen, rows));
  }

  private List<Line> rows() {
    List<Line> worst =
        cases.lines().stream()
            .sorted(
                Comparator.comparingLong(
                    line -> line.points().stream().filter(Measured::holds).count()))
            .limit(MAX_ROWS)
            .toList();
    return cases.lines().stream().filter(worst::contains).toList();
  }

  private void draw(ChartPainter pen, List<Line> rows) {
    ChartPainter bold = pen.bold();
    double widest = rows.stream().map(Line::name).mapToDouble(pen::width).max().orElse(0);
    double names = Math.min(NAMES, Math.max(widest, bold.width(along.name())) + 2);
    double left = SweepChartLayout.LEFT + names + GAP;
    double width = (SweepChartLayout.RIGHT - left) / along.stops().size();
    bold.text(along.name(), SweepChartLayout.LEFT, SweepChartTable.headY(), names);
    for (int place = 0; place < along.stops().size(); place++) {
      SweepView.Stop stop = along.stops().get(place);
      String label = stop.label() + (stop.isRange() ? stop.remark() : "");
      centredIfItFits(bold, label, left + (place + 0.5) * width, SweepChartTable.headY(), width);
    }
    for (int row = 0; row < rows.size(); row++) {
      double top = BODY + (double) row * ROW;
      pen.text(rows.get(row).name(), SweepChartLayout.LEFT, top + ROW / 2.0, names);
      for (Measured point : rows.get(row).points()) {
        cell(pen, point, left + point.place() * width, top, width);
      }
    }
  }

  private static void cell(
      ChartPainter pen, Measured point, double left, double top, double width) {
    pen.in(point.holds() ? ChartStyle.LEADER_BAR : ChartStyle.OUTAGE_BAR)
        .box(left, top, width - CELL_MARGIN, ROW - CELL_MARGIN);
    double x = left + width / 2;
    centredIfItFits(
        pen.bold(),
        NumberFormats.percent(point.availability().middle(), Rounding.DOWN),
        x,
        top + 14,
        width);
    centredIfItFits(
        pen.in(ChartStyle.LANE_FONT),
        "p99 " + MetricAxisScale.time(point.percentile(99).middle()),
        x,
        top + 30,
        width);
  }

  private static void centredIfItFits(
      ChartPainter pen, String text, double x, double y, double room) {
    if (pen.width(text) <= room - CELL_MARGIN) {
      pen.centred(text, x, y);
    }
  }
}
