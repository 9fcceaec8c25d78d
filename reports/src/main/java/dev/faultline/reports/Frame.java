package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import java.awt.Color;
import java.awt.Font;
import java.awt.Shape;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jfree.chart.LegendItem;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.LegendItemSource;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.block.BlockBorder;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.title.LegendTitle;
import org.jfree.chart.title.TextTitle;
import org.jfree.chart.ui.HorizontalAlignment;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;

/** What all charts share: title, lanes, time axis, legend, and the plots one above the other. */
final class Frame {
  /** In place of the numbers of a run that has none. */
  static final String UNMEASURED = "stopped in the warm-up";

  /** What the plots share in height, pixels; the rest is text. */
  private static final int PLOTS_HEIGHT = 460;

  /** What titles and the time axis take. */
  private static final int TEXT_HEIGHT = 104;

  private static final int LEGEND_HEIGHT = 20;
  private static final int GAP = 8;

  /** Between low plots, whose axes have labels at both ends. */
  private static final int WIDE_GAP = 16;

  private final String title;
  private final String beginning;
  private final Backdrop backdrop;
  private final Lanes lanes;

  /**
   * Of one run of a scenario.
   *
   * @param answer what the chart shows, for the title
   */
  Frame(RunResult result, String scenario, String answer, Backdrop backdrop) {
    this(titled(scenario, answer), subtitle(result), backdrop);
  }

  /**
   * Of anything.
   *
   * @param beginning of the subtitle, before the measured numbers
   */
  Frame(String title, String beginning, Backdrop backdrop) {
    this.title = title;
    this.beginning = beginning;
    this.backdrop = backdrop;
    this.lanes = backdrop.lanes();
  }

  /**
   * A chart of plots that share the time axis; without plots, one that is as high as its lanes.
   *
   * @param numbers the measured numbers of the subtitle
   * @param legend of the data; the rest is added
   */
  SizedChart chart(String numbers, List<XYPlot> plots, List<LegendItem> legend) {
    if (plots.isEmpty()) {
      return chart(
          numbers, List.of(), GAP, items(legend), heightOfStack(List.of()) + LEGEND_HEIGHT);
    }
    int whole = Math.max(Style.HEIGHT, leastHeight());
    int height = (PLOTS_HEIGHT + whole - Style.HEIGHT - lanesHeight()) / plots.size();
    plots.forEach(backdrop::mark);
    List<Panel> panels = plots.stream().map(plot -> new Panel(plot, height)).toList();
    return chart(numbers, panels, plots.size() > 2 ? WIDE_GAP : GAP, items(legend), whole);
  }

  /** A plot, and its height in pixels. */
  record Panel(XYPlot plot, int height) {}

  /** A chart of plots that explain themselves and have nothing behind them. */
  SizedChart stack(String numbers, List<Panel> panels) {
    return chart(numbers, panels, GAP, new LegendItemCollection(), heightOfStack(panels));
  }

  /** The title of a run that has only its lanes to show. */
  static String withoutOperations(RunResult result) {
    long faults = result.faults().stream().filter(fault -> fault.skipped().isEmpty()).count();
    return "no operations, "
        + (faults == 0 ? "no faults" : Units.count(faults, "fault"))
        + result.violations().stream()
            .findFirst()
            .map(violation -> ", " + violation.check() + " broken")
            .orElse("");
  }

  /** The height of a picture in which the lanes take a quarter of what is not text, pixels. */
  int leastHeight() {
    return Style.HEIGHT - PLOTS_HEIGHT + 4 * (lanesHeight() + GAP);
  }

  /** A long name gives way to the answer. */
  static String titled(String name, String answer) {
    ToDoubleFunction<String> width = text -> Labels.width(text, Style.TITLE_FONT);
    double room = Style.PLOT_WIDTH - width.applyAsDouble(": " + answer);
    return Labels.shorten(name, Math.max(room, Style.PLOT_WIDTH / 4.0), width) + ": " + answer;
  }

  /** How high the picture of a {@link #stack} has to be, pixels. */
  int heightOfStack(List<Panel> panels) {
    return TEXT_HEIGHT
        + lanesHeight()
        + panels.stream().mapToInt(panel -> GAP + panel.height()).sum();
  }

  private int lanesHeight() {
    return lanes.count() * LanesPlot.LANE_HEIGHT;
  }

  private SizedChart chart(
      String numbers, List<Panel> panels, int gap, LegendItemCollection legend, int height) {
    TimeScale scale = backdrop.scale();
    NumberAxis time =
        Ticks.linear("virtual time (" + scale.unit() + ")", 0, scale.max(), scale.ticks());
    CombinedDomainXYPlot combined = new CombinedDomainXYPlot(time);
    combined.setGap(gap);
    combined.setInsets(new RectangleInsets(8, 0, 0, Style.RIGHT));
    if (lanes.count() > 0) {
      add(combined, LanesPlot.of(lanes), lanesHeight());
    }
    panels.forEach(panel -> add(combined, panel.plot(), panel.height()));
    combined.setFixedLegendItems(legend);
    SizedChart chart = new SizedChart(combined, height);
    chart.setBackgroundPaint(Style.PAPER);
    chart.setPadding(new RectangleInsets(8, 0, 6, 0));
    chart.addSubtitle(text(title(), Style.TITLE_FONT, Style.BLACK));
    chart.addSubtitle(text(beginning + Units.DOT + numbers, Style.SUBTITLE_FONT, Style.QUIET_TEXT));
    chart.addSubtitle(legend(combined));
    return chart;
  }

  /** Takes away what JFreeChart draws by default and these charts do without. */
  static void clear(XYPlot plot) {
    plot.setBackgroundPaint(null);
    plot.setOutlineVisible(false);
    plot.setDomainGridlinesVisible(false);
    plot.setRangeGridlinePaint(Style.GRID);
    plot.setRangeGridlineStroke(Style.HAIRLINE);
    plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
  }

  private static void add(CombinedDomainXYPlot combined, XYPlot plot, int height) {
    plot.getRangeAxis().setFixedDimension(Style.LEFT);
    combined.add(plot, height);
  }

  static LegendTitle legend(LegendItemSource plot) {
    LegendTitle legend = new LegendTitle(plot);
    legend.setPosition(RectangleEdge.BOTTOM);
    legend.setItemFont(Style.LABEL_FONT);
    legend.setItemPaint(Style.TEXT);
    legend.setItemLabelPadding(new RectangleInsets(2, 4, 2, 14));
    // A legend of two rows is as wide as it may be.
    legend.setMargin(0, Style.RIGHT, 0, Style.RIGHT);
    legend.setFrame(BlockBorder.NONE);
    legend.setBackgroundPaint(null);
    return legend;
  }

  static TextTitle text(String text, Font font, Color color) {
    TextTitle title = new TextTitle(text, font);
    title.setPaint(color);
    title.setHorizontalAlignment(HorizontalAlignment.LEFT);
    title.setTextAlignment(HorizontalAlignment.LEFT);
    title.setPadding(new RectangleInsets(1, Style.LEFT, 1, Style.RIGHT));
    return title;
  }

  private String title() {
    return Labels.shorten(
        Labels.printable(title), Style.PLOT_WIDTH, text -> Labels.width(text, Style.TITLE_FONT));
  }

  private static String subtitle(RunResult result) {
    String verdict = result.verdict().name().toLowerCase(Locale.ROOT);
    return "seed " + result.seed() + Units.DOT + "verdict: " + verdict;
  }

  private LegendItemCollection items(List<LegendItem> data) {
    LegendItemCollection items = new LegendItemCollection();
    data.forEach(items::add);
    backdrop.legend().forEach(items::add);
    return items;
  }

  static LegendItem area(String label, Color color) {
    return shape(label, new Rectangle2D.Double(-7, -5, 14, 10), color);
  }

  static LegendItem line(String label, Color color, double width) {
    return shape(label, new Rectangle2D.Double(-9, -width / 2, 18, width), color);
  }

  /** One of the marks themselves, large. */
  static LegendItem mark(String label, MarkRenderer.Look look) {
    Path2D path = new Path2D.Float();
    look.mark().append(path, 0, 0);
    Shape outline = look.mark().stroke(1).createStrokedShape(path);
    return shape(label, outline, look.color());
  }

  private static LegendItem shape(String label, Shape shape, Color color) {
    return new LegendItem(label, null, null, null, shape, color);
  }
}
