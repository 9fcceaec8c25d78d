package dev.faultline.reports;

import dev.faultline.metrics.Windows;
import dev.faultline.reports.plot.StepRenderer;
import dev.faultline.reports.plot.TimeAxisScale;
import java.util.function.IntToDoubleFunction;
import org.jfree.data.xy.DefaultXYDataset;

/** Builds series with one value per window of a run, for {@link StepRenderer}. */
final class StepSeries {
  private final ChartTimeWindows timeline;
  private final TimeAxisScale scale;
  private final DefaultXYDataset dataset = new DefaultXYDataset();

  StepSeries(ChartTimeWindows timeline, TimeAxisScale scale) {
    this.timeline = timeline;
    this.scale = scale;
  }

  /** Adds a series; {@code value} maps a time window's index to its value, or to NaN for none. */
  StepSeries add(String name, IntToDoubleFunction value) {
    Windows windows = timeline.windows();
    double[] times = new double[2 * windows.count()];
    double[] values = new double[2 * windows.count()];
    for (int window = 0; window < windows.count(); window++) {
      times[2 * window] = scale.at(windows.start(window));
      times[2 * window + 1] = scale.at(timeline.end(window));
      values[2 * window] = value.applyAsDouble(window);
      values[2 * window + 1] = values[2 * window];
    }
    dataset.addSeries(name, new double[][] {times, values});
    return this;
  }

  DefaultXYDataset dataset() {
    return dataset;
  }
}
