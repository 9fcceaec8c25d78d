package dev.faultline.reports;

import dev.faultline.metrics.Availability.Counts;
import dev.faultline.metrics.Windows;
import dev.faultline.simulation.RunResult;
import java.util.List;

/**
 * The success rate during the fault phase, scaled as in the availability chart, for other renderers
 * such as the report page. Heights range from 0 to 100, and are -1 if nothing was scheduled.
 *
 * @param good the counts in which only the successes within the latency objective succeeded
 * @param isNines whether the scale is in nines
 */
public record SuccessRateSeries(
    Windows windows,
    List<Counts> counts,
    List<Counts> good,
    List<Double> heights,
    List<Double> goodHeights,
    boolean isNines,
    List<Label> ticks,
    List<Label> limits) {
  public record Label(double at, String text) {}

  /**
   * Returns the series of a run.
   *
   * @param separatesSlow false to count every success as good, which needs no latency objective
   */
  public static SuccessRateSeries of(
      RunResult result, ChartThresholds limits, boolean separatesSlow) {
    ChartTimeWindows timeline = ChartTimeWindows.ofFaultPhase(result);
    List<Counts> counts = timeline.counts(result);
    List<Counts> good = separatesSlow ? timeline.withoutSlow(result, counts) : counts;
    SuccessRateAxis axis = SuccessRateAxis.of(counts, good, limits.availability());
    return new SuccessRateSeries(
        timeline.windows(),
        counts,
        good,
        heights(counts, axis),
        heights(good, axis),
        axis.nines().isPresent(),
        axis.ticks().stream().map(tick -> new Label(tick.value(), tick.label())).toList(),
        limits.availability().stream()
            .map(limit -> new Label(axis.at(limit.value()), limit.label()))
            .toList());
  }

  private static List<Double> heights(List<Counts> windows, SuccessRateAxis axis) {
    return windows.stream().map(counts -> counts.due() == 0 ? -1 : axis.at(counts)).toList();
  }
}
