package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ChartWithHeight;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.values.NumberFormats;
import java.awt.Color;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;

/**
 * Charts latency, availability, throughput and comparable gauges over time for several runs with
 * the same fault rules. Each run has its own colour and line width, so overlapping lines stay
 * visible.
 */
final class ComparisonChart {
  /** The size of the colour-blind-safe palette. */
  static final int MAX_RUNS = 6;

  private static final List<Color> COLORS =
      List.of(
          ChartStyle.BLUE,
          ChartStyle.ORANGE,
          ChartStyle.GREEN,
          ChartStyle.PURPLE,
          ChartStyle.BLACK,
          ChartStyle.SKY_BLUE);

  private static final float NARROWEST = 1.8f;
  private static final float WIDER = 1.4f;
  private static final int MAX_NAME_LENGTH = 60;

  private final List<ComparedRun> subjects;
  private final TimeAxisScale scale;
  private final ChartTimeWindows timeline;
  private final IdentityHashMap<ComparedRun, List<Availability.Counts>> counts =
      new IdentityHashMap<>();

  private ComparisonChart(List<ComparedRun> subjects) {
    this.subjects = subjects;
    this.scale =
        TimeAxisScale.until(
            subjects.stream()
                .mapToLong(subject -> TimeAxisScale.lastActivity(subject.result()))
                .max()
                .orElse(0));
    this.timeline = ChartTimeWindows.of(subjects.stream().map(ComparedRun::result).toList(), scale);
  }

  private List<Availability.Counts> counts(ComparedRun subject) {
    return counts.computeIfAbsent(subject, each -> timeline.counts(each.result()));
  }

  /** Builds the chart for 1 to {@link #MAX_RUNS} runs. */
  public static ChartWithHeight of(
      List<ComparedRun> subjects, Optional<String> conclusion, ChartContext context) {
    if (subjects.isEmpty() || subjects.size() > MAX_RUNS) {
      throw new IllegalArgumentException(
          "a comparison chart needs 1 to " + MAX_RUNS + " runs, got " + subjects.size());
    }
    ComparisonChart chart = new ComparisonChart(subjects);
    RunAnnotations annotations =
        RunAnnotations.ofComparison(
            subjects.stream().map(ComparedRun::result).toList(), chart.scale, context.names());
    ChartThresholds limits = context.limits();
    List<XYPlot> plots = new ArrayList<>();
    if (subjects.stream().anyMatch(subject -> subject.result().traffic().anySucceeded())) {
      plots.add(chart.latency("p99", Latency::p99, limits));
      plots.add(chart.latency("p50", Latency::p50, limits));
    }
    if (subjects.stream().anyMatch(subject -> ChartTimeWindows.hasOperations(subject.result()))) {
      plots.add(chart.availability(limits.availability()));
      plots.add(chart.throughput());
    }
    for (ComparisonGaugeSeries gauge :
        ComparisonGaugeSeries.of(subjects, chart.timeline.windows())) {
      plots.add(chart.plot(gauge.axis(subjects), gauge::averages));
    }
    String name =
        LabelTextFitter.shorten(
            LabelTextFitter.printable(context.name()), MAX_NAME_LENGTH, String::length);
    String windows = NumberFormats.scaledDuration(chart.timeline.windows().length());
    String title =
        conclusion
            .filter(text -> ChartHeading.titleWidth(text) <= ChartStyle.PLOT_WIDTH)
            .orElseGet(() -> ComparisonHeadline.of(subjects));
    return new ChartLayout(ChartHeading.of(subjects, title, context), annotations)
        .chart(
            ChartHeading.join(
                name,
                windows + " windows",
                chart.hasWaitsInOutages()
                    ? "those within a total outage show no successes, even if their operations succeed later"
                    : ""),
            plots,
            legend(subjects));
  }

  private XYPlot latency(String quantile, ToLongFunction<Latency> nanos, ChartThresholds all) {
    List<ChartThresholds.Line> limits =
        all.latency().stream().filter(line -> line.quantile().equals(quantile)).toList();
    LatencyScale range = range(nanos).including(limits);
    XYPlot plot =
        plot(
            AxisTicks.logarithmic("latency " + quantile, range.from(), range.to(), range.ticks()),
            subject -> latency(subject, nanos));
    ThresholdLinePainter.add(plot, limits, limit -> Math.max(range.from(), limit));
    return plot;
  }

  private IntToDoubleFunction latency(ComparedRun subject, ToLongFunction<Latency> nanos) {
    List<Optional<Latency>> latencies = timeline.latencies(subject.result());
    return window -> latencies.get(window).map(each -> shown(each, nanos)).orElse(Double.NaN);
  }

  private static double shown(Latency latency, ToLongFunction<Latency> nanos) {
    return Math.max(LatencyScale.MIN_NANOS, nanos.applyAsLong(latency));
  }

  private LatencyScale range(ToLongFunction<Latency> nanos) {
    LongSummaryStatistics all =
        subjects.stream()
            .flatMap(subject -> timeline.latencies(subject.result()).stream())
            .flatMap(Optional::stream)
            .mapToLong(nanos)
            .summaryStatistics();
    return all.getMax() <= 0 ? LatencyScale.EMPTY : LatencyScale.of(all.getMin(), all.getMax());
  }

  private XYPlot availability(List<ChartThresholds.Line> gates) {
    // A gate counts the successes that waited out an outage, so its limit is not this curve's.
    List<ChartThresholds.Line> limits = hasWaitsInOutages() ? List.of() : gates;
    SuccessRateAxis axis =
        SuccessRateAxis.of(
            subjects.stream().flatMap(subject -> served(subject).stream()).toList(), limits);
    XYPlot plot =
        plot(
            axis.axis(),
            subject -> {
              List<Availability.Counts> served = served(subject);
              return window -> axis.at(served.get(window));
            });
    ThresholdLinePainter.add(plot, limits, axis::at);
    return plot;
  }

  private boolean hasWaitsInOutages() {
    return subjects.stream().anyMatch(each -> !served(each).equals(counts(each)));
  }

  private List<Availability.Counts> served(ComparedRun subject) {
    return timeline.withoutWaitsInOutages(subject.result(), counts(subject));
  }

  private XYPlot throughput() {
    double highest =
        subjects.stream()
            .flatMapToDouble(subject ->
                IntStream.range(0, timeline.windows().count()).mapToDouble(throughput(subject)))
            .filter(Double::isFinite)
            .reduce(0, Math::max);
    return plot(AxisTicks.rate("successes/s", highest), this::throughput);
  }

  private IntToDoubleFunction throughput(ComparedRun subject) {
    return window -> timeline.throughput(counts(subject), window);
  }

  /** Plots one line per run. The first run is drawn at the back, with the widest line. */
  private XYPlot plot(ValueAxis axis, Function<ComparedRun, IntToDoubleFunction> values) {
    StepSeries steps = new StepSeries(timeline, scale);
    List<StepRenderer.SeriesStyle> styles = new ArrayList<>();
    for (int i = 0; i < subjects.size(); i++) {
      // The index distinguishes runs that have the same name.
      steps.add(i + " " + subjects.get(i).name(), values.apply(subjects.get(i)));
      styles.add(style(i, subjects.size()));
    }
    XYPlot plot = new XYPlot(steps.dataset(), null, axis, new StepRenderer(styles));
    ChartLayout.clear(plot);
    plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    return plot;
  }

  static Color color(int run) {
    return COLORS.get(run);
  }

  public static StepRenderer.SeriesStyle style(int run, int runs) {
    return new StepRenderer.SeriesStyle(
        COLORS.get(run), NARROWEST + WIDER * (runs - 1 - run), false);
  }

  static List<LegendItem> legend(List<ComparedRun> subjects) {
    List<LegendItem> legend = new ArrayList<>();
    for (int i = 0; i < subjects.size(); i++) {
      ComparedRun subject = subjects.get(i);
      String verdict = subject.result().verdict().name().toLowerCase(Locale.ROOT);
      String name =
          LabelTextFitter.shortenInMiddle(
              LabelTextFitter.printable(subject.name()), MAX_NAME_LENGTH, String::length);
      String work = subject.differentWork().isEmpty() ? "" : ", different work";
      String but = subject.hasUncheckedProblems() ? " with unchecked problems" : "";
      legend.add(
          ChartLayout.line((i + 1) + ": " + name + " (" + verdict + but + work + ")", color(i), 4));
    }
    return legend;
  }
}
