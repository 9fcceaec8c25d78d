package dev.faultline.reports;

import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.Windows;
import dev.faultline.reports.AnnotationLaneLayout.Span;
import dev.faultline.reports.AnnotationLaneLayout.SpanType;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.MarkerShape;
import dev.faultline.reports.plot.ScatterRenderer;
import dev.faultline.reports.plot.ScatterRenderer.MarkerStyle;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.StepRenderer.SeriesStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.servicelevel.MeasuredOutages;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.awt.Color;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYDataset;

/**
 * Plots the latency of each operation at its scheduled time, with a marker for its outcome, and the
 * quantiles of the successes per window. Without a history, it marks the slowest operation of each
 * window, and counts in a lane those that did not succeed, whose latency is unknown.
 */
final class LatencyChart {
  /** The indexes of the plot's data sets, in drawing order, so that failures are drawn on top. */
  static final int SUCCESSES = 0;

  static final int QUANTILES = 1;
  static final int FAILURES = 2;

  private static final List<Quantile> SHOWN =
      List.of(
          new Quantile("p50", Latency::p50, new SeriesStyle(ChartStyle.BLACK, 1.8f, false)),
          new Quantile("p95", Latency::p95, new SeriesStyle(ChartStyle.BLUE, 1.6f, false)),
          new Quantile("p99", Latency::p99, new SeriesStyle(ChartStyle.PURPLE, 3f, false)));

  private static final List<Color> REGION_COLORS =
      List.of(
          ChartStyle.BLACK,
          ChartStyle.GREEN,
          ChartStyle.VERMILION_TEXT,
          ChartStyle.GAUGE_LINE,
          ChartStyle.AXIS);

  /** The outcomes of operations that have their own marker in the chart. */
  private enum PlottedOutcome {
    OK,
    REFUSED,
    NEVER_STARTED,
    FAILED,
    TIMED_OUT,
    /** The run ended or the client crashed while the operation was open. */
    CUT_OFF;

    static PlottedOutcome of(OperationClass type) {
      return switch (type) {
        case SUCCEEDED -> OK;
        case REFUSED -> REFUSED;
        case NEVER_STARTED -> NEVER_STARTED;
        case FAILED -> FAILED;
        case TIMED_OUT -> TIMED_OUT;
        case OPEN_AT_END, CLIENT_DIED -> CUT_OFF;
      };
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    MarkerStyle style() {
      return switch (this) {
        case OK -> new MarkerStyle(MarkerShape.DOT, ChartStyle.SKY_BLUE);
        case REFUSED -> new MarkerStyle(MarkerShape.DASH, ChartStyle.GREEN);
        case CUT_OFF -> new MarkerStyle(MarkerShape.TRIANGLE, ChartStyle.MUTED_TEXT);
        case NEVER_STARTED -> new MarkerStyle(MarkerShape.DASH, ChartStyle.MUTED_TEXT);
        case FAILED -> new MarkerStyle(MarkerShape.CROSS, ChartStyle.VERMILION);
        case TIMED_OUT -> new MarkerStyle(MarkerShape.TRIANGLE, ChartStyle.ORANGE);
      };
    }
  }

  private static final List<PlottedOutcome> UNSUCCESSFUL =
      List.of(
          PlottedOutcome.NEVER_STARTED,
          PlottedOutcome.FAILED,
          PlottedOutcome.TIMED_OUT,
          PlottedOutcome.REFUSED,
          PlottedOutcome.CUT_OFF);

  /** A latency quantile, such as p99, that is plotted as one value per time window. */
  private record Quantile(String label, ToLongFunction<Latency> value, SeriesStyle style) {
    /** Returns the value in nanoseconds, but at least the axis minimum. */
    double of(Latency latency) {
      return (double) Math.max(LatencyScale.MIN_NANOS, value.applyAsLong(latency));
    }

    String print(Latency latency) {
      return label
          + " "
          + NumberFormats.scaledDuration(value.applyAsLong(latency))
          + ChartStyle.DOT;
    }
  }

  /** A line with a value for each time window; NaN where it has none. */
  private record Curve(String label, SeriesStyle style, IntToDoubleFunction nanos) {}

  /** The position of a marker; time and latency are in nanoseconds. */
  private record Point(PlottedOutcome outcome, long time, double latency) {}

  private LatencyChart() {}

  public static ChartWithHeight of(RunResult result, ChartContext context) {
    ChartThresholds limits = context.limits();
    TimeAxisScale scale = TimeAxisScale.of(result);
    ChartTimeWindows timeline = ChartTimeWindows.of(List.of(result), scale);
    List<Optional<Latency>> perWindow = timeline.latencies(result);
    LatencyScale latencies =
        (result.hasHistory() ? range(result.history()) : rangeOfWindows(perWindow))
            .including(limits.latency());
    List<Point> points =
        result.hasHistory() ? operations(result, scale) : windows(result, timeline, latencies);
    XYPlot plot = new XYPlot();
    plot.setRangeAxis(
        AxisTicks.logarithmic("latency", latencies.from(), latencies.to(), latencies.ticks()));
    ChartLayout.clear(plot);
    plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
    List<PlottedOutcome> successes = List.of(PlottedOutcome.OK);
    // The slowest operation of a small window is its p99, whose line would cover it.
    scatter(plot, SUCCESSES, result.hasHistory() ? points : List.of(), successes, scale);
    List<Curve> curves = curves(result, perWindow, timeline);
    StepSeries steps = new StepSeries(timeline, scale);
    curves.forEach(curve -> steps.add(curve.label(), curve.nanos()));
    plot.setDataset(QUANTILES, steps.dataset());
    plot.setRenderer(QUANTILES, new StepRenderer(curves.stream().map(Curve::style).toList()));
    scatter(plot, FAILURES, points, result.hasHistory() ? UNSUCCESSFUL : successes, scale);
    ThresholdLinePainter.add(plot, limits.latency(), nanos -> Math.max(latencies.from(), nanos));

    Optional<WorstSloGateMeasurement> checked =
        ChartThresholds.worst(limits.latency(), result)
            .flatMap(ChartThresholds.CheckedLimit::figure);
    checked.ifPresent(figure ->
        WorstSloIntervalMarker.add(
            plot, figure, scale, nanos -> Math.clamp(nanos, latencies.from(), latencies.to())));
    List<LegendItem> legend = legend(points, curves, result.hasHistory(), timeline.windows());
    checked.ifPresent(figure -> legend.add(WorstSloIntervalMarker.legend()));
    RunAnnotations annotations =
        new RunAnnotations(result, scale, MeasuredOutages.NONE, context.names())
            .with(result.hasHistory() ? List.of() : losses(result, timeline, scale));
    return new ChartLayout(result, context, finding(result, limits), annotations)
        .chart(
            numbers(result),
            ChartTimeWindows.hasOperations(result) ? List.of(plot) : List.of(),
            ChartTimeWindows.hasOperations(result) ? legend : List.of());
  }

  /** Returns the latency from the scheduled time, but at least the axis minimum. */
  private static long latency(Operation operation) {
    return Math.max(LatencyScale.MIN_NANOS, operation.completed() - operation.intended());
  }

  private static LatencyScale range(List<Operation> history) {
    LongSummaryStatistics all =
        history.stream().mapToLong(LatencyChart::latency).summaryStatistics();
    return history.isEmpty() ? LatencyScale.EMPTY : LatencyScale.of(all.getMin(), all.getMax());
  }

  private static LatencyScale rangeOfWindows(List<Optional<Latency>> perWindow) {
    LongSummaryStatistics all =
        perWindow.stream()
            .flatMap(Optional::stream)
            .flatMapToLong(latency -> LongStream.of(latency.p50(), latency.max()))
            .summaryStatistics();
    return all.getCount() == 0 ? LatencyScale.EMPTY : LatencyScale.of(all.getMin(), all.getMax());
  }

  private static List<Point> operations(RunResult result, TimeAxisScale scale) {
    return result.history().stream()
        .filter(operation -> operation.intended() <= scale.end())
        .map(operation ->
            new Point(
                PlottedOutcome.of(result.readings().ledger().entryOf(operation).type()),
                operation.intended(),
                (double) latency(operation)))
        .toList();
  }

  private static List<Point> windows(
      RunResult result, ChartTimeWindows timeline, LatencyScale axis) {
    List<Optional<Latency>> latencies = timeline.latencies(result);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < latencies.size(); i++) {
      long middle = (timeline.windows().start(i) + timeline.end(i)) / 2;
      latencies
          .get(i)
          .ifPresent(latency ->
              points.add(
                  new Point(
                      PlottedOutcome.OK, middle, Math.max(axis.from(), (double) latency.max()))));
    }
    return points;
  }

  /** Returns a span for each series of windows in which some operations did not succeed. */
  private static List<Span> losses(
      RunResult result, ChartTimeWindows timeline, TimeAxisScale scale) {
    List<Availability.Counts> counts = timeline.counts(result);
    List<Span> spans = new ArrayList<>();
    int first = 0;
    long lost = 0;
    for (int i = 0; i <= counts.size(); i++) {
      long inWindow = i < counts.size() ? counts.get(i).due() - counts.get(i).succeeded() : 0;
      if (inWindow > 0) {
        lost += inWindow;
        continue;
      }
      if (lost > 0) {
        spans.add(
            LaneSpans.of(
                scale,
                SpanType.LOSS,
                "",
                NumberFormats.count(lost),
                timeline.windows().start(first),
                timeline.end(i - 1)));
      }
      first = i + 1;
      lost = 0;
    }
    return spans;
  }

  private static void scatter(
      XYPlot plot,
      int layer,
      List<Point> points,
      List<PlottedOutcome> outcomes,
      TimeAxisScale scale) {
    plot.setDataset(layer, marks(points, scale, outcomes));
    plot.setRenderer(
        layer, new ScatterRenderer(outcomes.stream().map(PlottedOutcome::style).toList()));
  }

  private static XYDataset marks(
      List<Point> points, TimeAxisScale scale, List<PlottedOutcome> outcomes) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    for (PlottedOutcome outcome : outcomes) {
      List<Point> ended = points.stream().filter(point -> point.outcome() == outcome).toList();
      dataset.addSeries(
          outcome.label(),
          new double[][] {
            ended.stream().mapToDouble(point -> scale.at(point.time())).toArray(),
            ended.stream().mapToDouble(Point::latency).toArray()
          });
    }
    return dataset;
  }

  /** The median of clients in several regions would jump between theirs, so each has its own. */
  private static List<Curve> curves(
      RunResult result, List<Optional<Latency>> latencies, ChartTimeWindows timeline) {
    List<Curve> curves = new ArrayList<>();
    for (Quantile quantile : SHOWN) {
      curves.add(
          new Curve(
              quantile.label(),
              quantile.style(),
              window -> latencies.get(window).map(quantile::of).orElse(Double.NaN)));
    }
    ServiceLevels levels = result.traffic().serviceLevels();
    List<String> regions = levels.clientRegions();
    if (!regions.isEmpty() && regions.size() <= REGION_COLORS.size()) {
      Curve median = curves.removeFirst();
      for (int i = 0; i < regions.size(); i++) {
        String region = regions.get(i);
        curves.add(
            i,
            new Curve(
                median.label() + " in " + LabelTextFitter.printable(region),
                new SeriesStyle(REGION_COLORS.get(i), median.style().width(), false),
                window ->
                    Latency.of(
                            levels.latencies(
                                region, timeline.windows().start(window), timeline.end(window)))
                        .map(SHOWN.getFirst()::of)
                        .orElse(Double.NaN)));
      }
    }
    return curves;
  }

  private static String finding(RunResult result, ChartThresholds limits) {
    Optional<Latency> latency = result.latency();
    if (!result.endedInWarmUp() && !ChartTimeWindows.hasOperations(result)) {
      return ChartLayout.withoutOperations(result);
    }
    Optional<ChartThresholds.CheckedLimit> worst = ChartThresholds.worst(limits.latency(), result);
    Optional<String> scoped = worst.flatMap(ChartThresholds.CheckedLimit::ofWorstSpan);
    if (scoped.isPresent()) {
      return scoped.get();
    }
    if (result.endedInWarmUp() || latency.isEmpty()) {
      return numbers(result);
    }
    String p99 = NumberFormats.scaledDuration(latency.get().p99());
    // A check also counts unanswered operations; the title must say so, or it seems wrong.
    if (worst.isPresent()
        && worst.get().verdict() == Verdict.VIOLATION
        && (double) latency.get().p99() < worst.get().line().value()
        && result.traffic().measured().unanswered().count() > 0) {
      return worst.get().describe() + ", counting unanswered operations; p99 of successes " + p99;
    }
    // Latency covers only the successes, so the title also gives the success rate.
    double share = result.availability().share();
    return "p99 latency "
        + p99
        + (share < 1
            ? " of the " + NumberFormats.percent(share, Rounding.DOWN) + " that succeeded"
            : "")
        + worst.map(checked -> ", " + checked.describe()).orElse("");
  }

  private static String numbers(RunResult result) {
    if (result.endedInWarmUp()) {
      return ChartLayout.UNMEASURED;
    }
    return result
        .latency()
        .map(latency ->
            mean(result)
                + SHOWN.getFirst().print(latency)
                + SHOWN.getLast().print(latency)
                + "max "
                + NumberFormats.scaledDuration(latency.max())
                + ChartStyle.DOT
                + NumberFormats.count(result.availability().due(), "operation"))
        .orElse(
            ChartTimeWindows.hasOperations(result) ? "no operation succeeded" : "no operations");
  }

  private static String mean(RunResult result) {
    return result.readings().isAboutLoad()
        ? "mean "
            + NumberFormats.scaledDuration(result.traffic().latencies().mean())
            + ChartStyle.DOT
        : "";
  }

  private static List<LegendItem> legend(
      List<Point> points, List<Curve> curves, boolean areOperations, Windows windows) {
    Set<PlottedOutcome> seen = EnumSet.noneOf(PlottedOutcome.class);
    points.forEach(point -> seen.add(point.outcome()));
    List<LegendItem> legend = new ArrayList<>();
    for (PlottedOutcome outcome : seen) {
      legend.add(ChartLayout.mark(areOperations ? outcome.label() : "slowest", outcome.style()));
    }
    if (seen.contains(PlottedOutcome.OK)) {
      for (Curve curve : curves) {
        String label = curve.label() + ChartLayout.windowLength(windows);
        legend.add(ChartLayout.line(label, curve.style().color(), 2.5));
      }
    }
    return legend;
  }
}
