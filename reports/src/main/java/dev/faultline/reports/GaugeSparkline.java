package dev.faultline.reports;

import dev.faultline.figures.MetricValue;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.GaugeSeries.Change;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.TimeAxisScale;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A gauge drawn as a small curve. Each pixel column shows the maximum of its time range, so that no
 * peak is lost.
 *
 * @param name the gauge's name
 * @param greatest the maximum in the fault phase, at which the curve is clipped; the recovery
 *     phase, in which all clients start at once, may exceed it
 * @param steps the non-zero segments, from left to right
 * @param line a second curve, drawn over the first; usually empty
 * @param note a caption, such as the servers that the curves belong to; may be empty
 */
record GaugeSparkline(
    String name, String greatest, List<Step> steps, List<Step> line, String note) {
  /**
   * Adjacent pixel columns with the same value.
   *
   * @param from the first column
   * @param to the column after the last one
   * @param height the value as a fraction of the maximum
   */
  record Step(int from, int to, double height) {}

  static GaugeSparkline of(GaugeSeries level, RunResult result, TimeAxisScale scale) {
    long greatest = result.summary(level).greatest();
    long[] columns = new long[ChartStyle.PLOT_WIDTH];
    List<Change> changes = level.changes();
    for (int i = 0; i < changes.size(); i++) {
      long until = i + 1 < changes.size() ? changes.get(i + 1).time() : scale.end();
      int from = Math.min((int) scale.pixel(changes.get(i).time()), columns.length - 1);
      int to = Math.max(from + 1, (int) Math.ceil(scale.pixel(until)));
      for (int column = from; column < to; column++) {
        columns[column] = Math.max(columns[column], changes.get(i).value());
      }
    }
    return new GaugeSparkline(
        level.name(),
        NumberFormats.count(greatest),
        steps(columns, Math.max(1, greatest)),
        List.of(),
        leftAtEnd(level, result));
  }

  /** A figure of the same name counts what is left, which the maximum would seem to contradict. */
  private static String leftAtEnd(GaugeSeries level, RunResult result) {
    return result
        .measurements()
        .value(level.name())
        .flatMap(MetricValue::knownAmount)
        .filter(amount -> amount < result.summary(level).greatest())
        .map(amount -> NumberFormats.count(amount.longValue()) + " at the end")
        .orElse("");
  }

  static GaugeSparkline of(LoadCurve load, RunResult result, TimeAxisScale scale) {
    double top = load.greatest();
    return new GaugeSparkline(
        load.measure().label(),
        load.measure().print(top),
        steps(load, top, result, scale).stream().filter(step -> step.height() > 0).toList(),
        load.worst().map(worst -> steps(worst, top, result, scale)).orElse(List.of()),
        load.whose() + load.worst().map(worst -> ", line: " + worst.name()).orElse(""));
  }

  /** Returns the gauge's part of a caption: {@code utilisation max 71 % (mean of servers)}. */
  String describe() {
    return name + " max " + greatest + (note.isEmpty() ? "" : " (" + note + ")");
  }

  private static List<Step> steps(
      LoadCurve load, double top, RunResult result, TimeAxisScale scale) {
    long window = result.readings().period().window();
    return IntStream.range(0, load.values().size())
        .mapToObj(i ->
            new Step(
                (int) scale.pixel(i * window),
                (int) scale.pixel(Math.min((i + 1) * window, result.measured())),
                top == 0 ? 0 : load.values().get(i) / top))
        .toList();
  }

  private static List<Step> steps(long[] columns, long top) {
    List<Step> steps = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= columns.length; i++) {
      if (i == columns.length || columns[i] != columns[from]) {
        if (columns[from] > 0) {
          steps.add(new Step(from, i, Math.min(1, (double) columns[from] / top)));
        }
        from = i;
      }
    }
    return steps;
  }
}
