package dev.faultline.reports;

import dev.faultline.figures.ProblemThresholds;
import dev.faultline.metrics.Availability.Counts;
import dev.faultline.reports.ChartThresholds.CheckedLimit;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.StepRenderer.SeriesStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;

/**
 * Charts a run's success rate and outages per time window, with its throughput below. For a run
 * under load, it also shows the offered load and the attempts that reached servers.
 */
final class AvailabilityChart {
  private static final SeriesStyle SHARE = new SeriesStyle(ChartStyle.BLUE, 1.6f, true);
  private static final Color SLOW = ChartStyle.translucent(ChartStyle.YELLOW, 190);
  private static final SeriesStyle THROUGHPUT = new SeriesStyle(ChartStyle.GREEN, 1.6f, true);

  private final RunResult result;
  private final TimeAxisScale scale;
  private final ChartTimeWindows timeline;
  private final List<Counts> counts;
  private final List<Counts> good;
  private final MeasuredOutages outages;
  private final List<TransactionOutcomeSeries.Curve> outcomes;

  private AvailabilityChart(RunResult result) {
    this.result = result;
    this.scale = TimeAxisScale.of(result);
    this.timeline = ChartTimeWindows.of(List.of(result), scale);
    this.counts = timeline.counts(result);
    this.good = timeline.withoutSlow(result, counts);
    this.outages = MeasuredOutages.of(result.traffic().serviceLevels());
    this.outcomes = TransactionOutcomeSeries.of(result.traffic());
  }

  public static ChartWithHeight of(RunResult result, ChartContext context) {
    ChartThresholds limits = context.limits();
    AvailabilityChart chart = new AvailabilityChart(result);
    RunAnnotations annotations =
        new RunAnnotations(result, chart.scale, chart.outages, context.names());
    return new ChartLayout(result, context, chart.finding(limits), annotations)
        .chart(
            chart.numbers(),
            ChartTimeWindows.hasOperations(result)
                ? List.of(chart.share(limits.availability()), chart.rates())
                : List.of(),
            chart.legend(limits.availability()));
  }

  private XYPlot share(List<ChartThresholds.Line> limits) {
    SuccessRateAxis axis = SuccessRateAxis.of(counts, good, limits);
    XYPlot plot =
        plot(
            axis.axis(),
            new StepSeries(timeline, scale)
                .add("success share", window -> axis.at(counts.get(window))),
            SHARE);
    if (hasSlow()) {
      separateSlow(plot, axis);
    }
    ThresholdLinePainter.add(plot, limits, axis::at);
    worstMeasurement(limits)
        .ifPresent(figure -> WorstSloIntervalMarker.add(plot, figure, scale, axis::at));
    return plot;
  }

  private boolean hasSlow() {
    return !good.equals(counts);
  }

  /** Recolours the part of the success share that missed the latency objective. */
  private void separateSlow(XYPlot plot, SuccessRateAxis axis) {
    plot.addAnnotation(
        new PlotOverlayAnnotation((g2, area) ->
            fill(
                g2,
                area,
                plot.getRangeAxis(),
                timeline,
                window -> axis.at(good.get(window)),
                window -> axis.at(counts.get(window)),
                SLOW)),
        false);
  }

  /** Fills the area between two step curves as one shape, so that windows leave no seams. */
  private void fill(
      Graphics2D g2,
      Rectangle2D area,
      ValueAxis axis,
      ChartTimeWindows windows,
      IntToDoubleFunction lower,
      IntToDoubleFunction upper,
      Color color) {
    Path2D shape = new Path2D.Float();
    for (int i = 0; i < windows.windows().count(); i++) {
      double left = Math.rint(area.getX() + scale.pixel(windows.windows().start(i)));
      double right = Math.rint(area.getX() + scale.pixel(windows.end(i)));
      double top = axis.valueToJava2D(upper.applyAsDouble(i), area, RectangleEdge.LEFT);
      double bottom = axis.valueToJava2D(lower.applyAsDouble(i), area, RectangleEdge.LEFT);
      if (top < bottom) {
        shape.append(new Rectangle2D.Double(left, top, right - left, bottom - top), false);
      }
    }
    g2.setPaint(color);
    g2.fill(shape);
  }

  private Optional<WorstSloGateMeasurement> worstMeasurement(List<ChartThresholds.Line> limits) {
    return ChartThresholds.worst(limits, result).flatMap(CheckedLimit::figure);
  }

  private String finding(ChartThresholds limits) {
    if (result.endedInWarmUp() || isNothingMeasured()) {
      return numbers();
    }
    if (!ChartTimeWindows.hasOperations(result)) {
      return ChartLayout.withoutOperations(result);
    }
    Optional<CheckedLimit> worst = ChartThresholds.worst(limits.availability(), result);
    return worst
        .flatMap(CheckedLimit::ofWorstSpan)
        .orElseGet(() ->
            "availability "
                + NumberFormats.percent(result.availability().share(), Rounding.DOWN)
                + ", "
                + slowShare()
                + worst.map(CheckedLimit::describe).orElseGet(this::dipOrOutages));
  }

  /** The share of no operations is 100 %, which a curve of the warm-up may contradict. */
  private boolean isNothingMeasured() {
    return ChartTimeWindows.hasOperations(result) && result.availability().due() == 0;
  }

  private String dipOrOutages() {
    return DominantDip.describe(result).orElseGet(this::describeOutages);
  }

  /** Keeps a title with a high availability from hiding that many successes were slow. */
  private String slowShare() {
    if (!hasSlow()) {
      return "";
    }
    long slow = new ServiceLevelFormatter(result).slow();
    double share = (double) slow / (double) Math.max(1, result.availability().due());
    return share > ProblemThresholds.NOTABLE_SHARE
        ? NumberFormats.percent(share, Rounding.significant(2)) + " slow, "
        : "";
  }

  private XYPlot rates() {
    if (!outcomes.isEmpty()) {
      return business();
    }
    return isUnderLoad() ? flow() : throughput();
  }

  /** Plots business transactions per second, stacked by outcome; the top is the offered load. */
  private XYPlot business() {
    ChartTimeWindows scheduled = ChartTimeWindows.ofFaultPhase(result);
    int windows = scheduled.windows().count();
    // tops[c + 1] is the upper edge of curve c, tops[c] its lower one.
    double[][] tops = new double[outcomes.size() + 1][windows];
    for (int c = 0; c < outcomes.size(); c++) {
      List<Long> ended = outcomes.get(c).counts();
      for (int i = 0; i < windows; i++) {
        tops[c + 1][i] =
            tops[c][i]
                + LoadMeasure.rate(ended::get, i, scheduled.windows().length(), scheduled.until());
      }
    }
    NumberAxis axis =
        AxisTicks.rate(
            "outcomes/s, when due", Arrays.stream(tops[outcomes.size()]).max().orElse(0));
    XYPlot plot = new XYPlot(null, null, axis, new StepRenderer(List.of()));
    ChartLayout.clear(plot);
    plot.addAnnotation(
        new PlotOverlayAnnotation((g2, area) -> {
          for (int c = 0; c < outcomes.size(); c++) {
            double[] lower = tops[c];
            double[] upper = tops[c + 1];
            fill(g2, area, axis, scheduled, i -> lower[i], i -> upper[i], color(outcomes.get(c)));
          }
        }),
        false);
    return plot;
  }

  private static Color color(TransactionOutcomeSeries.Curve outcome) {
    return switch (outcome.key()) {
      case "completed" -> ChartStyle.SKY_BLUE;
      case "refused" -> ChartStyle.GREEN;
      case "compensated" -> ChartStyle.VERMILION;
      case "setAside" -> ChartStyle.BLACK;
      default -> ChartStyle.PURPLE;
    };
  }

  private XYPlot throughput() {
    StepSeries steps = new StepSeries(timeline, scale);
    double most = 0;
    for (int window = 0; window < timeline.windows().count(); window++) {
      double rate = timeline.throughput(counts, window);
      most = Double.isNaN(rate) ? most : Math.max(most, rate);
    }
    return plot(
        AxisTicks.rate("operations/s", most),
        steps.add("throughput", window -> timeline.throughput(counts, window)),
        THROUGHPUT);
  }

  private boolean isUnderLoad() {
    return !result.readings().servers().isEmpty();
  }

  private XYPlot flow() {
    RequestRates flow = RequestRates.of(result);
    StepSeries steps = new StepSeries(flow.timeline(), scale);
    for (RequestRates.Line line : RequestRates.Line.values()) {
      steps.add(line.label(), flow.values(line)::get);
    }
    return plot(
        AxisTicks.rate("requests/s", flow.height()),
        steps,
        Stream.of(RequestRates.Line.values())
            .map(RequestRates.Line::style)
            .toArray(SeriesStyle[]::new));
  }

  private static XYPlot plot(NumberAxis axis, StepSeries steps, SeriesStyle... styles) {
    XYPlot plot = new XYPlot(steps.dataset(), null, axis, new StepRenderer(List.of(styles)));
    plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    ChartLayout.clear(plot);
    return plot;
  }

  private String numbers() {
    if (result.endedInWarmUp()) {
      return ChartLayout.UNMEASURED;
    }
    if (!ChartTimeWindows.hasOperations(result)) {
      return "no operations";
    }
    if (isNothingMeasured()) {
      return "no operations in the measured period";
    }
    return "availability "
        + NumberFormats.percent(result.availability().share(), Rounding.DOWN)
        + ChartStyle.DOT
        + describeOutages();
  }

  private String describeOutages() {
    List<String> parts = new ArrayList<>();
    if (!outages.total().isEmpty()) {
      parts.add(describe(outages.total().size(), "outage", outages.total()));
    }
    if (!outages.partial().isEmpty()) {
      int groups = OutageGroup.of(outages.partial()).size();
      parts.add(describe(groups, "partial outage", outages.partial()));
    }
    if (parts.isEmpty()) {
      ServiceLevels levels = result.traffic().serviceLevels();
      return levels.measuresOutages()
          ? MeasuredOutages.notableResolution(levels, result.availability().share())
              .map(nanos -> "outages of up to " + NumberFormats.duration(nanos) + " not measurable")
              .orElse("no outage")
          : "outages not measured";
    }
    return String.join("; ", parts);
  }

  private static String describe(int count, String noun, List<SubjectOutage> outages) {
    String longest =
        NumberFormats.duration(outages.stream().mapToLong(SubjectOutage::length).max().orElse(0));
    return count == 1
        ? "one " + noun + ", " + longest
        : NumberFormats.count(count, noun) + ", the longest " + longest;
  }

  private List<LegendItem> legend(List<ChartThresholds.Line> limits) {
    if (!ChartTimeWindows.hasOperations(result)) {
      return List.of();
    }
    List<LegendItem> legend = new ArrayList<>();
    String windows = ChartLayout.windowLength(timeline.windows());
    legend.add(ChartLayout.line("success share" + windows, SHARE.color(), 2.5));
    if (hasSlow()) {
      legend.add(ChartLayout.area(new ServiceLevelFormatter(result).slowLabel(), SLOW));
    }
    if (!outcomes.isEmpty()) {
      outcomes.forEach(outcome -> legend.add(ChartLayout.area(outcome.label(), color(outcome))));
    } else if (isUnderLoad()) {
      for (RequestRates.Line line : RequestRates.Line.values()) {
        legend.add(ChartLayout.line(line.label(), line.style().color(), 2.5));
      }
    } else {
      legend.add(ChartLayout.line("throughput" + windows, THROUGHPUT.color(), 2.5));
    }
    worstMeasurement(limits).ifPresent(figure -> legend.add(WorstSloIntervalMarker.legend()));
    if (!outages.all().isEmpty()) {
      legend.add(ChartLayout.area("outage", ChartStyle.OUTAGE_BAR));
    }
    return legend;
  }
}
