package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Latency;
import dev.faultline.values.NodeNames;
import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jfree.chart.LegendItem;
import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.plot.SeriesRenderingOrder;
import org.jfree.chart.plot.XYPlot;

/**
 * Latency, availability and the levels that systems are compared by, over time, of several runs
 * that saw the same faults, a colour for each. Where runs are alike, a narrower line lies on a
 * wider one, so that both are seen.
 */
final class ComparisonChart {
  /** As many as have colours that everybody can tell apart. */
  static final int MOST = 6;

  private static final List<Color> COLORS =
      List.of(Style.BLUE, Style.ORANGE, Style.GREEN, Style.PURPLE, Style.BLACK, Style.SKY_BLUE);

  private static final float NARROWEST = 1.8f;
  private static final float WIDER = 1.4f;
  private static final int LONGEST_NAME = 60;

  private final List<Subject> subjects;
  private final TimeScale scale;
  private final Timeline timeline;

  private ComparisonChart(List<Subject> subjects) {
    this.subjects = subjects;
    this.scale =
        TimeScale.until(
            subjects.stream()
                .mapToLong(subject -> TimeScale.lastToSee(subject.result()))
                .max()
                .orElse(0));
    this.timeline = Timeline.of(subjects.stream().map(Subject::result).toList(), scale);
  }

  /**
   * Draws.
   *
   * @throws IllegalArgumentException when there are no subjects, or more than {@link #MOST}
   */
  static SizedChart of(String title, List<Subject> subjects, Thresholds limits, NodeNames names) {
    if (subjects.isEmpty() || subjects.size() > MOST) {
      throw new IllegalArgumentException(subjects.size() + " runs in one chart");
    }
    ComparisonChart chart = new ComparisonChart(subjects);
    Backdrop backdrop = Backdrop.common(subjects.getFirst().result(), chart.scale, names);
    String beginning =
        Labels.shorten(Labels.printable(title), 2 * LONGEST_NAME, String::length)
            + Units.DOT
            + "seed "
            + subjects.getFirst().result().seed();
    List<XYPlot> plots = new ArrayList<>();
    if (subjects.stream().anyMatch(subject -> subject.result().traffic().anySucceeded())) {
      plots.add(chart.latency("p99", Latency::p99, limits));
      plots.add(chart.latency("p50", Latency::p50, limits));
    }
    if (subjects.stream().anyMatch(subject -> Timeline.hasOperations(subject.result()))) {
      plots.add(chart.availability(limits.availability()));
    }
    for (ComparedLevel level : ComparedLevel.of(subjects, chart.timeline.windows())) {
      plots.add(chart.plot(level.axis(subjects), level::averages));
    }
    return new Frame(ComparisonHeadline.of(subjects), beginning, backdrop)
        .chart(
            "values of " + Units.duration(chart.timeline.windows().length()) + " windows",
            plots,
            chart.legend());
  }

  private XYPlot latency(String quantile, ToLongFunction<Latency> nanos, Thresholds all) {
    List<Thresholds.Line> limits =
        all.latency().stream().filter(line -> line.label().startsWith(quantile + " ")).toList();
    LatencyScale range = range(nanos).including(limits);
    XYPlot plot =
        plot(
            Ticks.logarithmic("latency " + quantile, range.from(), range.to(), range.ticks()),
            subject -> latency(subject, nanos));
    LimitLines.add(plot, limits, limit -> Math.max(range.from(), limit));
    return plot;
  }

  private IntToDoubleFunction latency(Subject subject, ToLongFunction<Latency> nanos) {
    List<Optional<Latency>> latencies = timeline.latencies(subject.result());
    return window -> latencies.get(window).map(each -> shown(each, nanos)).orElse(Double.NaN);
  }

  private static double shown(Latency latency, ToLongFunction<Latency> nanos) {
    return Math.max(LatencyScale.LEAST_NANOS, nanos.applyAsLong(latency));
  }

  private LatencyScale range(ToLongFunction<Latency> nanos) {
    long least = Long.MAX_VALUE;
    long most = 0;
    for (Subject subject : subjects) {
      for (Optional<Latency> latency : timeline.latencies(subject.result())) {
        if (latency.isPresent()) {
          least = Math.min(least, nanos.applyAsLong(latency.get()));
          most = Math.max(most, nanos.applyAsLong(latency.get()));
        }
      }
    }
    return most == 0 ? LatencyScale.empty() : LatencyScale.of(least, most);
  }

  private XYPlot availability(List<Thresholds.Line> limits) {
    ShareAxis axis =
        ShareAxis.of(
            subjects.stream()
                .flatMap(subject -> timeline.counts(subject.result()).stream())
                .toList(),
            limits);
    XYPlot plot =
        plot(
            axis.axis(),
            subject -> {
              List<Availability.Counts> counts = timeline.counts(subject.result());
              return window -> axis.at(counts.get(window));
            });
    LimitLines.add(plot, limits, axis::at);
    return plot;
  }

  /** The first run at the back, with the widest line. */
  private XYPlot plot(ValueAxis axis, Function<Subject, IntToDoubleFunction> values) {
    Steps steps = new Steps(timeline, scale);
    List<StepRenderer.Look> looks = new ArrayList<>();
    for (int i = 0; i < subjects.size(); i++) {
      // The number keeps apart what has one name.
      steps.add(i + " " + subjects.get(i).name(), values.apply(subjects.get(i)));
      float width = NARROWEST + WIDER * (subjects.size() - 1 - i);
      looks.add(new StepRenderer.Look(COLORS.get(i), width, false));
    }
    XYPlot plot = new XYPlot(steps.dataset(), null, axis, new StepRenderer(looks));
    Frame.clear(plot);
    plot.setSeriesRenderingOrder(SeriesRenderingOrder.FORWARD);
    return plot;
  }

  private List<LegendItem> legend() {
    List<LegendItem> legend = new ArrayList<>();
    for (int i = 0; i < subjects.size(); i++) {
      Subject subject = subjects.get(i);
      String verdict = subject.result().verdict().name().toLowerCase(Locale.ROOT);
      String name = Labels.shorten(Labels.printable(subject.name()), LONGEST_NAME, String::length);
      legend.add(Frame.line(name + ": " + verdict, COLORS.get(i), 4));
    }
    return legend;
  }
}
