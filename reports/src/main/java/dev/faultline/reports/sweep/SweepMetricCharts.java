package dev.faultline.reports.sweep;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.Panel;
import dev.faultline.reports.CurvePlot;
import dev.faultline.reports.MetricBarChart;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.SweepView;
import dev.faultline.reports.plot.ChartPainter;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.CurveArithmetic;
import dev.faultline.reports.plot.LineStyle;
import dev.faultline.values.NumberFormats;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Charts a system's own figures and curves over the cases of a sweep. */
final class SweepMetricCharts {
  private static final int MAX_CASES = 25;
  private static final int COLUMNS = 4;
  private static final int MAX_BESIDE_CURVES = 6;

  /** Sizes in pixels. */
  private static final int ROW = 17;

  private static final int HEAD = 40;
  private static final int CURVE_WIDTH = 540;
  private static final int MIN_CURVE_HEIGHT = 420;
  private static final int AXIS_WIDTH = 62;

  private final SweepView view;
  private final SweepMetricValues shown;
  private final int allCases;

  SweepMetricCharts(SweepView view, SweepMetricValues all) {
    this.view = view;
    this.shown = all.sample(MAX_CASES);
    this.allCases = all.cases().size();
  }

  /** Returns a chart with a bar for each figure and case. */
  Optional<SweepChartLayout> figures() {
    List<List<MetricSpreadOverSeeds>> columns =
        shown.figures().stream().map(shown::column).toList();
    if (columns.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = shown.cases().stream().map(SweepMetricValues.Case::name).toList();
    Table table = new Table(names, columns, COLUMNS, false);
    return Optional.of(
        layout(
            "figures",
            table.height(),
            pen -> draw(table, pen, SweepChartLayout.LEFT, SweepChartLayout.TOP)));
  }

  /** Returns a chart with the curves of all cases, beside their latency and other durations. */
  Optional<SweepChartLayout> curves() {
    List<String> titles =
        shown.cases().stream()
            .flatMap(SweepMetricValues.Case::curves)
            .map(Panel::title)
            .distinct()
            .toList();
    if (titles.isEmpty()) {
      return Optional.empty();
    }
    int height = Math.max(MIN_CURVE_HEIGHT, besideCurves(titles.getFirst()).height());
    return Optional.of(
        layout(
            String.join(", ", titles),
            titles.size() * height,
            pen -> {
              for (int i = 0; i < titles.size(); i++) {
                int top = SweepChartLayout.TOP + i * height;
                drawCurves(titles.get(i), pen, top, height);
                draw(
                    besideCurves(titles.get(i)),
                    pen,
                    SweepChartLayout.LEFT + CURVE_WIDTH + 32,
                    top);
              }
            }));
  }

  private static List<Panel.Curve> curvesOf(SweepMetricValues.Case point, String title) {
    return point.curves().filter(curve -> curve.title().equals(title)).toList();
  }

  private void drawCurves(String title, ChartPainter pen, int top, int height) {
    SortedMap<Integer, Panel.Curve> means = new TreeMap<>();
    IntStream.range(0, shown.cases().size())
        .forEach(i ->
            CurveArithmetic.mean(curvesOf(shown.cases().get(i), title))
                .ifPresent(mean -> means.put(i, mean)));
    Rectangle2D area =
        new Rectangle2D.Double(
            SweepChartLayout.LEFT + AXIS_WIDTH,
            top + HEAD,
            CURVE_WIDTH - AXIS_WIDTH,
            height - HEAD - CurvePlot.AXIS_HEIGHT);
    pen.bold().text(title, area.getX(), area.getY() - 20, area.getWidth());
    if (!means.isEmpty()) {
      new CurvePlot(means, LineStyle::new).draw(pen, area);
    }
  }

  private Table besideCurves(String title) {
    List<SweepMetricValues.Case> cases = shown.cases();
    Stream<List<MetricSpreadOverSeeds>> durations =
        shown.figures().stream()
            .filter(figure -> figure.unit() == MetricUnit.NANOSECONDS)
            .map(shown::column);
    Stream<List<MetricSpreadOverSeeds>> latency =
        IntStream.range(0, cases.getFirst().latency().size())
            .mapToObj(i -> cases.stream().map(each -> each.latency().get(i)).toList());
    List<List<MetricSpreadOverSeeds>> columns =
        Stream.concat(durations, latency).limit(MAX_BESIDE_CURVES).toList();
    List<String> names =
        cases.stream()
            .map(each ->
                each.name()
                    + MetricSpreadOverSeeds.coverage(
                        curvesOf(each, title).size(), each.seeds().size()))
            .toList();
    return new Table(names, columns, columns.size() > 4 ? 3 : 2, true);
  }

  /**
   * Columns of bars, wrapped into blocks that each repeat the names of the cases.
   *
   * @param isLegend whether the cases have the styles of their curves
   */
  private record Table(
      List<String> names,
      List<List<MetricSpreadOverSeeds>> columns,
      int perBlock,
      boolean isLegend) {
    int blockHeight() {
      return HEAD + ROW * names.size();
    }

    int height() {
      return blockHeight() * Math.ceilDiv(columns.size(), perBlock);
    }
  }

  private static void draw(Table table, ChartPainter pen, double left, double top) {
    ChartPainter small = pen.in(ChartStyle.LABEL_FONT);
    double room = SweepChartLayout.RIGHT - left;
    double longest = table.names().stream().mapToDouble(small::width).max().orElse(0);
    double names =
        Math.min(room / 3, longest + 14 + (table.isLegend() ? LineStyle.SAMPLE_WIDTH : 0));
    double width = (room - names) / table.perBlock();
    for (int i = 0; i < table.columns().size(); i++) {
      int block = i / table.perBlock();
      int column = i % table.perBlock();
      double y = top + block * table.blockHeight() + HEAD;
      if (column == 0) {
        drawNames(table, small, left, y, names - 8);
      }
      new MetricBarChart(
              table.columns().get(i),
              row -> table.isLegend() ? new LineStyle(row).color() : ChartStyle.SKY_BLUE)
          .draw(
              pen,
              new Rectangle2D.Double(
                  left + names + column * width, y, width, table.blockHeight() - HEAD));
    }
  }

  private static void drawNames(
      Table table, ChartPainter pen, double left, double top, double room) {
    pen.in(ChartStyle.GRID).rule(left, top, SweepChartLayout.RIGHT, top);
    for (int row = 0; row < table.names().size(); row++) {
      double y = top + (row + 0.5) * ROW;
      if (table.isLegend()) {
        new LineStyle(row).label(pen, table.names().get(row), left, y, room);
      } else {
        pen.text(table.names().get(row), left, y, room);
      }
    }
  }

  private SweepChartLayout layout(String subject, int height, Consumer<ChartPainter> drawing) {
    String title =
        subject
            + (shown.varied().isEmpty() ? "" : " by " + shown.varied())
            + (allCases > MAX_CASES
                ? " (" + MAX_CASES + " of " + NumberFormats.count(allCases, "case") + ")"
                : "");
    boolean isExact =
        shown.figures().stream()
            .flatMap(figure -> shown.column(figure).stream())
            .allMatch(MetricSpreadOverSeeds::isExact);
    String footnote =
        SweepChartLayout.seedsFootnote(view, "Mean", "whiskers")
            + (isExact
                ? ""
                : " Hollow bars are lower bounds (>=), or of only k of n seeds (k/n); - is not measured.");
    return new SweepChartLayout(view, title, footnote, SweepChartLayout.TOP + height, drawing);
  }
}
