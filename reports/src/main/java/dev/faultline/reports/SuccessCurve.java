package dev.faultline.reports;

import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Availability.Counts;
import java.util.List;

/**
 * The success share over time, laid out as in the availability chart, for those who draw it
 * elsewhere. Heights run from 0 to 100.
 *
 * @param heights one for each window of the availability; -1 where nothing was due
 * @param isNines is the scale one of nines?
 */
public record SuccessCurve(
    List<Double> heights, boolean isNines, List<Label> ticks, List<Label> limits) {
  /** A text at a height. */
  public record Label(double at, String text) {}

  /** Of a run. */
  public static SuccessCurve of(Availability availability, Thresholds limits) {
    List<Counts> windows = availability.perWindow();
    ShareAxis axis = ShareAxis.of(windows, limits.availability());
    return new SuccessCurve(
        windows.stream().map(counts -> counts.due() == 0 ? -1 : axis.at(counts)).toList(),
        axis.nines().isPresent(),
        axis.ticks().stream().map(tick -> new Label(tick.value(), tick.label())).toList(),
        limits.availability().stream()
            .map(limit -> new Label(axis.at(limit.value()), limit.label()))
            .toList());
  }
}
