package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Availability.Counts;
import java.util.List;

/**
 * The success rate over time, scaled as in the availability chart, for other renderers such as the
 * report page. Heights range from 0 to 100.
 *
 * @param heights one per availability window; -1 if nothing was scheduled
 * @param isNines whether the scale is in nines
 */
public record SuccessRateSeries(
    List<Double> heights, boolean isNines, List<Label> ticks, List<Label> limits) {
  public record Label(double at, String text) {}

  public static SuccessRateSeries of(Availability availability, ChartThresholds limits) {
    List<Counts> windows = availability.perWindow();
    SuccessRateAxis axis = SuccessRateAxis.of(windows, limits.availability());
    return new SuccessRateSeries(
        windows.stream().map(counts -> counts.due() == 0 ? -1 : axis.at(counts)).toList(),
        axis.nines().isPresent(),
        axis.ticks().stream().map(tick -> new Label(tick.value(), tick.label())).toList(),
        limits.availability().stream()
            .map(limit -> new Label(axis.at(limit.value()), limit.label()))
            .toList());
  }
}
