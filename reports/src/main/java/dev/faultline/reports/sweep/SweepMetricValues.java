package dev.faultline.reports.sweep;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.Panel;
import dev.faultline.reports.MetricSpreadOverSeeds;
import dev.faultline.reports.plot.ChartPanelPreparer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a system's meters measured at each point of a sweep.
 *
 * @param varied the names of the settings whose values name the cases
 */
public record SweepMetricValues(String varied, List<Case> cases) {
  public static final SweepMetricValues NONE = new SweepMetricValues("", List.of());

  /**
   * One point of the sweep.
   *
   * @param latency percentiles of all its operations
   */
  public record Case(String name, List<Measurements> seeds, List<MetricSpreadOverSeeds> latency) {
    public MetricSpreadOverSeeds spread(Metric figure) {
      return MetricSpreadOverSeeds.of(figure, seeds);
    }

    Stream<Panel.Curve> curves() {
      return seeds.stream()
          .flatMap(seed -> new ChartPanelPreparer(seed.panels()).curves().stream());
    }
  }

  public List<Measurements> runs() {
    return cases.stream().flatMap(each -> each.seeds().stream()).toList();
  }

  /** Returns the figures that any run measured, except those that are always zero. */
  public List<Metric> figures() {
    return MetricSpreadOverSeeds.worthShowing(runs());
  }

  /** Returns a figure in each case. */
  public List<MetricSpreadOverSeeds> column(Metric figure) {
    return cases.stream().map(each -> each.spread(figure)).toList();
  }

  /** Returns at most this many cases, evenly spaced from the first to the last. */
  SweepMetricValues sample(int count) {
    return cases.size() <= count
        ? this
        : new SweepMetricValues(
            varied,
            IntStream.range(0, count)
                .mapToObj(i -> cases.get(i * (cases.size() - 1) / (count - 1)))
                .toList());
  }
}
