package dev.faultline.reports;

import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.Windows;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jfree.chart.LegendItem;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYDataset;

/**
 * How long operations took: a mark for each at the moment it was due, shaped and coloured by its
 * outcome, and over them the quantiles of the successful ones in each window. Of a summary, the
 * marks are the slowest of each window, and crosses at the top where some did not succeed.
 */
final class LatencyChart {
  /** Data sets of the plot, in drawing order: nothing hides what went wrong. */
  static final int SUCCESSES = 0;

  static final int QUANTILES = 1;
  static final int FAILURES = 2;

  private static final List<Quantile> SHOWN =
      List.of(
          new Quantile("p50", Latency::p50, new StepRenderer.Look(Style.BLACK, 1.8f, false)),
          new Quantile("p95", Latency::p95, new StepRenderer.Look(Style.BLUE, 1.6f, false)),
          new Quantile("p99", Latency::p99, new StepRenderer.Look(Style.PURPLE, 3f, false)));

  /** How operations ended: their class, but for those that are neither lost nor answered. */
  private enum Ending {
    OK,
    REFUSED,
    NEVER_STARTED,
    FAILED,
    TIMED_OUT,
    /** The end of the run or the crash of its client ended it. */
    CUT_OFF;

    static Ending of(OperationClass type) {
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

    String labelOfWindow() {
      return this == OK ? "slowest" : "some did not succeed";
    }

    MarkRenderer.Look look() {
      return switch (this) {
        case OK -> new MarkRenderer.Look(Mark.DOT, Style.SKY_BLUE);
        case REFUSED -> new MarkRenderer.Look(Mark.DASH, Style.GREEN);
        case CUT_OFF -> new MarkRenderer.Look(Mark.TRIANGLE, Style.QUIET_TEXT);
        case NEVER_STARTED -> new MarkRenderer.Look(Mark.DASH, Style.QUIET_TEXT);
        case FAILED -> new MarkRenderer.Look(Mark.CROSS, Style.VERMILION);
        case TIMED_OUT -> new MarkRenderer.Look(Mark.TRIANGLE, Style.ORANGE);
      };
    }
  }

  private static final List<Ending> UNSUCCESSFUL =
      List.of(
          Ending.NEVER_STARTED, Ending.FAILED, Ending.TIMED_OUT, Ending.REFUSED, Ending.CUT_OFF);

  /** A quantile of a window. */
  private record Quantile(String label, ToLongFunction<Latency> value, StepRenderer.Look look) {
    /** In nanoseconds, but never less than the axis can show. */
    double of(Latency latency) {
      return (double) Math.max(LatencyScale.LEAST_NANOS, value.applyAsLong(latency));
    }

    String print(Latency latency) {
      return label + " " + Units.duration(value.applyAsLong(latency)) + Units.DOT;
    }
  }

  /** Where a mark is; both in nanoseconds. */
  private record Point(Ending ending, long time, double latency) {}

  private LatencyChart() {}

  static SizedChart of(RunResult result, String scenario, Thresholds limits, NodeNames names) {
    TimeScale scale = TimeScale.of(result);
    Timeline timeline = Timeline.of(List.of(result), scale);
    List<Optional<Latency>> perWindow = timeline.latencies(result);
    LatencyScale latencies =
        (result.hasHistory() ? range(result.history()) : rangeOfWindows(perWindow))
            .including(limits.latency());
    List<Point> points =
        result.hasHistory() ? operations(result, scale) : windows(result, timeline, latencies);
    XYPlot plot = new XYPlot();
    plot.setRangeAxis(
        Ticks.logarithmic("latency", latencies.from(), latencies.to(), latencies.ticks()));
    Frame.clear(plot);
    plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
    plot.setDataset(SUCCESSES, marks(points, scale, List.of(Ending.OK)));
    plot.setRenderer(SUCCESSES, new MarkRenderer(List.of(Ending.OK.look())));
    plot.setDataset(QUANTILES, quantiles(perWindow, timeline, scale));
    plot.setRenderer(QUANTILES, new StepRenderer(SHOWN.stream().map(Quantile::look).toList()));
    plot.setDataset(FAILURES, marks(points, scale, UNSUCCESSFUL));
    plot.setRenderer(FAILURES, new MarkRenderer(UNSUCCESSFUL.stream().map(Ending::look).toList()));
    LimitLines.add(plot, limits.latency(), nanos -> Math.max(latencies.from(), nanos));

    Optional<JudgedFigure> judged =
        Thresholds.worst(limits.latency(), result).flatMap(Thresholds.Judged::figure);
    judged.ifPresent(figure ->
        WorstMark.add(
            plot, figure, scale, nanos -> Math.clamp(nanos, latencies.from(), latencies.to())));
    List<LegendItem> legend = legend(points, result.hasHistory(), timeline.windows());
    judged.ifPresent(figure -> legend.add(WorstMark.legend()));
    Backdrop backdrop = new Backdrop(result, scale, List.of(), names);
    return new Frame(result, scenario, answer(result, limits), backdrop)
        .chart(
            numbers(result),
            Timeline.hasOperations(result) ? List.of(plot) : List.of(),
            Timeline.hasOperations(result) ? legend : List.of());
  }

  /** Time from when the operation was due; 0 is drawn as the least that the axis can show. */
  private static long latency(Operation operation) {
    return Math.max(LatencyScale.LEAST_NANOS, operation.completed() - operation.intended());
  }

  /** The axis for all operations. */
  static LatencyScale range(List<Operation> history) {
    long least = Long.MAX_VALUE;
    long most = 0;
    for (Operation operation : history) {
      least = Math.min(least, latency(operation));
      most = Math.max(most, latency(operation));
    }
    return history.isEmpty() ? LatencyScale.empty() : LatencyScale.of(least, most);
  }

  private static LatencyScale rangeOfWindows(List<Optional<Latency>> perWindow) {
    LongSummaryStatistics all =
        perWindow.stream()
            .flatMap(Optional::stream)
            .flatMapToLong(latency -> LongStream.of(latency.p50(), latency.max()))
            .summaryStatistics();
    // Room for the crosses above the slowest.
    return all.getCount() == 0
        ? LatencyScale.empty()
        : LatencyScale.of(all.getMin(), all.getMax() + all.getMax() / 3);
  }

  private static List<Point> operations(RunResult result, TimeScale scale) {
    return result.history().stream()
        .filter(operation -> operation.intended() <= scale.end())
        .map(operation ->
            new Point(
                Ending.of(result.readings().ledger().entryOf(operation).type()),
                operation.intended(),
                (double) latency(operation)))
        .toList();
  }

  private static List<Point> windows(RunResult result, Timeline timeline, LatencyScale axis) {
    List<Optional<Latency>> latencies = timeline.latencies(result);
    List<Availability.Counts> counts = timeline.counts(result);
    double nearTop = axis.to() * StrictMath.pow(axis.from() / axis.to(), 0.02);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < counts.size(); i++) {
      long middle = (timeline.windows().start(i) + timeline.end(i)) / 2;
      latencies
          .get(i)
          .ifPresent(latency ->
              points.add(
                  new Point(Ending.OK, middle, Math.max(axis.from(), (double) latency.max()))));
      if (counts.get(i).succeeded() < counts.get(i).due()) {
        points.add(new Point(Ending.FAILED, middle, nearTop));
      }
    }
    return points;
  }

  private static XYDataset marks(List<Point> points, TimeScale scale, List<Ending> endings) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    for (Ending ending : endings) {
      List<Point> ended = points.stream().filter(point -> point.ending() == ending).toList();
      dataset.addSeries(
          ending.label(),
          new double[][] {
            ended.stream().mapToDouble(point -> scale.at(point.time())).toArray(),
            ended.stream().mapToDouble(Point::latency).toArray()
          });
    }
    return dataset;
  }

  private static XYDataset quantiles(
      List<Optional<Latency>> latencies, Timeline timeline, TimeScale scale) {
    Steps steps = new Steps(timeline, scale);
    for (Quantile quantile : SHOWN) {
      steps.add(
          quantile.label(), window -> latencies.get(window).map(quantile::of).orElse(Double.NaN));
    }
    return steps.dataset();
  }

  private static String answer(RunResult result, Thresholds limits) {
    Optional<Latency> latency = result.latency();
    if (!result.endedInWarmUp() && !Timeline.hasOperations(result)) {
      return Frame.withoutOperations(result);
    }
    Optional<Thresholds.Judged> worst = Thresholds.worst(limits.latency(), result);
    Optional<String> scoped = worst.flatMap(Thresholds.Judged::ofWorstSpan);
    if (scoped.isPresent()) {
      return scoped.get();
    }
    if (result.endedInWarmUp() || latency.isEmpty()) {
      return numbers(result);
    }
    String p99 = Units.duration(latency.get().p99());
    // A check counts the unanswered too. Unless the title says so, it contradicts itself.
    if (worst.isPresent()
        && worst.get().verdict() == Verdict.VIOLATION
        && (double) latency.get().p99() < worst.get().line().value()
        && result.traffic().measured().unanswered().count() > 0) {
      return worst.get().inWords() + ", counting unanswered operations; p99 of successes " + p99;
    }
    // Latency is that of the successes, so it says little without their share.
    double share = result.availability().share();
    return "p99 latency "
        + p99
        + (share < 1 ? " of the " + Units.percent(share) + " that succeeded" : "")
        + worst.map(judged -> ", " + judged.inWords()).orElse("");
  }

  private static String numbers(RunResult result) {
    if (result.endedInWarmUp()) {
      return Frame.UNMEASURED;
    }
    return result
        .latency()
        .map(latency ->
            mean(result)
                + SHOWN.getFirst().print(latency)
                + SHOWN.getLast().print(latency)
                + "max "
                + Units.duration(latency.max())
                + Units.DOT
                + Units.count(result.availability().due(), "operation"))
        .orElse(Timeline.hasOperations(result) ? "no operation succeeded" : "no operations");
  }

  private static String mean(RunResult result) {
    return result.readings().isAboutLoad()
        ? "mean " + Units.duration(result.traffic().latencies().mean()) + Units.DOT
        : "";
  }

  /** Of what there is to see. */
  private static List<LegendItem> legend(
      List<Point> points, boolean areOperations, Windows windows) {
    Set<Ending> seen = EnumSet.noneOf(Ending.class);
    points.forEach(point -> seen.add(point.ending()));
    List<LegendItem> legend = new ArrayList<>();
    for (Ending ending : seen) {
      legend.add(
          Frame.mark(areOperations ? ending.label() : ending.labelOfWindow(), ending.look()));
    }
    if (seen.contains(Ending.OK)) {
      for (Quantile quantile : SHOWN) {
        String label = quantile.label() + Units.windows(windows);
        legend.add(Frame.line(label, quantile.look().color(), 2.5));
      }
    }
    return legend;
  }
}
