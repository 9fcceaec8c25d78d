package dev.faultline.reports;

import dev.faultline.metrics.Windows;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.ScatterRenderer;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.awt.Color;
import java.awt.Shape;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.LegendItemSource;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.block.BlockBorder;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;

/** Lays out a chart with a time axis: title, annotation lanes, stacked plots and legend. */
final class ChartLayout {
  /** The text that is shown instead of measurements if a run ended before anything was measured. */
  static final String UNMEASURED = "stopped in the warm-up";

  /** The total height of a chart's plots, in pixels; the rest of the image is text. */
  private static final int PLOTS_HEIGHT = 444;

  /** The height of the titles and the time axis, in pixels. */
  private static final int TEXT_HEIGHT = 120;

  private static final int LEGEND_HEIGHT = 20;
  private static final int GAP = 8;

  /** The gap between short plots, whose axis labels would otherwise touch. */
  private static final int WIDE_GAP = 16;

  /** Each of several plots is at least this high, in pixels. */
  private static final int MIN_PLOT_HEIGHT = 105;

  private final ChartHeading heading;
  private final RunAnnotations annotations;
  private final AnnotationLaneLayout lanes;

  ChartLayout(RunResult result, ChartContext context, String finding, RunAnnotations annotations) {
    this(ChartHeading.of(result, joinTitle(context.name(), finding), context), annotations);
  }

  ChartLayout(ChartHeading heading, RunAnnotations annotations) {
    this.heading = heading;
    this.annotations = annotations;
    this.lanes = annotations.lanes();
  }

  /**
   * Builds a chart of plots with a shared time axis; without plots, it shows only the lanes.
   *
   * @param numbers the measured figures for the subtitle
   * @param legend the items for the data; those for the annotations are added
   */
  public ChartWithHeight chart(String numbers, List<XYPlot> plots, List<LegendItem> legend) {
    if (plots.isEmpty()) {
      return chart(
          numbers,
          List.of(),
          List.of(),
          GAP,
          items(legend),
          heightOfStack(List.of()) + LEGEND_HEIGHT);
    }
    int readable =
        ChartStyle.HEIGHT - PLOTS_HEIGHT + lanesHeight() + MIN_PLOT_HEIGHT * plots.size();
    int whole = Math.max(ChartStyle.HEIGHT, Math.max(readable, minHeight()));
    int height = (PLOTS_HEIGHT + whole - ChartStyle.HEIGHT - lanesHeight()) / plots.size();
    plots.forEach(annotations::mark);
    List<Panel> panels = plots.stream().map(plot -> new Panel(plot, height)).toList();
    return chart(
        numbers, List.of(), panels, plots.size() > 2 ? WIDE_GAP : GAP, items(legend), whole);
  }

  /** A plot, and its height in pixels. */
  record Panel(XYPlot plot, int height) {}

  /** Builds a chart of vertically stacked plots, without a legend or background annotations. */
  public ChartWithHeight stack(String numbers, List<Panel> panels) {
    return chart(
        numbers, List.of(), panels, GAP, new LegendItemCollection(), heightOfStack(panels));
  }

  /** Stacks panels that have no time axis above the lanes, and the others below them. */
  public ChartWithHeight stack(
      String numbers, List<Panel> above, List<Panel> below, List<LegendItem> legend) {
    int height = heightOfStack(Stream.concat(above.stream(), below.stream()).toList());
    if (below.isEmpty() && !above.isEmpty()) {
      LegendItemCollection ofData = new LegendItemCollection();
      legend.forEach(ofData::add);
      return chart(numbers, above, below, GAP, ofData, height - lanesHeight());
    }
    return chart(numbers, above, below, GAP, items(legend), height + LEGEND_HEIGHT);
  }

  /** Returns a panel with the annotations as its background. */
  Panel marked(XYPlot plot, int height) {
    annotations.mark(plot);
    return new Panel(plot, height);
  }

  /** Returns the title for a run without operations. */
  static String withoutOperations(RunResult result) {
    long faults = result.faults().stream().filter(fault -> fault.skipped().isEmpty()).count();
    return "no operations, "
        + (faults == 0 ? "no faults" : NumberFormats.count(faults, "fault"))
        + result.violations().stream()
            .findFirst()
            .map(violation -> ", " + violation.check() + " broken")
            .orElse("");
  }

  /** Returns the image height in pixels at which the lanes take a quarter of the plot area. */
  int minHeight() {
    return ChartStyle.HEIGHT - PLOTS_HEIGHT + 4 * (lanesHeight() + GAP);
  }

  /** Builds the title {@code name: finding}, and shortens the name if the title is too wide. */
  static String joinTitle(String name, String finding) {
    ToDoubleFunction<String> width = ChartHeading::titleWidth;
    double room = ChartStyle.PLOT_WIDTH - width.applyAsDouble(": " + finding);
    return LabelTextFitter.shorten(name, Math.max(room, ChartStyle.PLOT_WIDTH / 4.0), width)
        + ": "
        + finding;
  }

  /** Returns the image height that a {@link #stack} needs, in pixels. */
  int heightOfStack(List<Panel> panels) {
    return TEXT_HEIGHT
        + lanesHeight()
        + panels.stream().mapToInt(panel -> GAP + panel.height()).sum();
  }

  private int lanesHeight() {
    return lanes.count() * AnnotationLanesPlot.LANE_HEIGHT;
  }

  private ChartWithHeight chart(
      String numbers,
      List<Panel> above,
      List<Panel> panels,
      int gap,
      LegendItemCollection legend,
      int height) {
    TimeAxisScale scale = annotations.scale();
    NumberAxis time =
        AxisTicks.linear("virtual time (" + scale.unit() + ")", 0, scale.max(), scale.ticks());
    CombinedDomainXYPlot combined = new CombinedDomainXYPlot(time);
    combined.setGap(gap);
    combined.setInsets(new RectangleInsets(8, 0, 0, ChartStyle.RIGHT));
    above.forEach(panel -> add(combined, panel.plot(), panel.height()));
    time.setVisible(above.isEmpty() || !panels.isEmpty());
    if (lanes.count() > 0 && time.isVisible()) {
      add(combined, AnnotationLanesPlot.of(lanes), lanesHeight());
    }
    panels.forEach(panel -> add(combined, panel.plot(), panel.height()));
    combined.setFixedLegendItems(legend);
    ChartWithHeight chart = new ChartWithHeight(combined, height);
    chart.setBackgroundPaint(ChartStyle.BACKGROUND);
    chart.setPadding(new RectangleInsets(8, 0, 6, 0));
    heading.lines(numbers).forEach(chart::addSubtitle);
    chart.addSubtitle(legend(combined));
    return chart;
  }

  /** Removes JFreeChart's default background, outline and vertical grid lines. */
  static void clear(XYPlot plot) {
    plot.setBackgroundPaint(null);
    plot.setOutlineVisible(false);
    plot.setDomainGridlinesVisible(false);
    plot.setRangeGridlinePaint(ChartStyle.GRID);
    plot.setRangeGridlineStroke(ChartStyle.HAIRLINE);
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
  }

  private static void add(CombinedDomainXYPlot combined, XYPlot plot, int height) {
    plot.getRangeAxis().setFixedDimension(ChartStyle.LEFT);
    combined.add(plot, height);
  }

  static LegendTitle legend(LegendItemSource plot) {
    LegendTitle legend = new LegendTitle(plot);
    legend.setPosition(RectangleEdge.BOTTOM);
    legend.setItemFont(ChartStyle.LABEL_FONT);
    legend.setItemPaint(ChartStyle.TEXT);
    legend.setItemLabelPadding(new RectangleInsets(2, 4, 2, 14));
    // A two-row legend takes the full width, so it needs margins.
    legend.setMargin(0, ChartStyle.RIGHT, 0, ChartStyle.RIGHT);
    legend.setFrame(BlockBorder.NONE);
    legend.setBackgroundPaint(null);
    return legend;
  }

  private LegendItemCollection items(List<LegendItem> data) {
    LegendItemCollection items = new LegendItemCollection();
    data.forEach(items::add);
    annotations.legend().forEach(items::add);
    return items;
  }

  static LegendItem area(String label, Color color) {
    return shape(label, new Rectangle2D.Double(-7, -5, 14, 10), color);
  }

  static LegendItem line(String label, Color color, double width) {
    return shape(label, new Rectangle2D.Double(-9, -width / 2, 18, width), color);
  }

  /** Returns a legend item that shows the scatter marker itself. */
  static LegendItem mark(String label, ScatterRenderer.MarkerStyle style) {
    Path2D path = new Path2D.Float();
    style.mark().append(path, 0, 0);
    Shape outline = style.mark().stroke(1).createStrokedShape(path);
    return shape(label, outline, style.color());
  }

  private static LegendItem shape(String label, Shape shape, Color color) {
    return new LegendItem(label, null, null, null, shape, color);
  }

  /** Returns a label suffix that gives the window length: {@code " (1 s windows)"}. */
  static String windowLength(Windows windows) {
    return " (" + NumberFormats.scaledDuration(windows.length()) + " windows)";
  }
}
