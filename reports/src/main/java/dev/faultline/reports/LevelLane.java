package dev.faultline.reports;

import dev.faultline.history.LevelCurve;
import dev.faultline.history.LevelCurve.Change;
import dev.faultline.simulation.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How a number changed, as a low curve. Each column of pixels shows the greatest value of its time,
 * so that no peak is lost.
 *
 * @param name what was counted
 * @param greatest its greatest value in the fault phase, which is as high as the curve can be: the
 *     recovery, where all clients begin at once, may have more
 * @param steps from left to right, where there is anything
 * @param line a second curve, drawn over the first; mostly none
 * @param note says above the lane whose the curves are; may be empty
 */
record LevelLane(String name, String greatest, List<Step> steps, List<Step> line, String note) {
  /**
   * Neighbouring columns of pixels with the same value.
   *
   * @param from the first column
   * @param to the column after the last one
   * @param height share of the greatest value
   */
  record Step(int from, int to, double height) {}

  static LevelLane of(LevelCurve level, long greatest, TimeScale scale) {
    long[] columns = new long[Style.PLOT_WIDTH];
    List<Change> changes = level.changes();
    for (int i = 0; i < changes.size(); i++) {
      long until = i + 1 < changes.size() ? changes.get(i + 1).time() : scale.end();
      int from = Math.min((int) scale.pixel(changes.get(i).time()), columns.length - 1);
      int to = Math.max(from + 1, (int) Math.ceil(scale.pixel(until)));
      for (int column = from; column < to; column++) {
        columns[column] = Math.max(columns[column], changes.get(i).value());
      }
    }
    return new LevelLane(
        level.name(), Units.count(greatest), steps(columns, Math.max(1, greatest)), List.of(), "");
  }

  static LevelLane of(LoadCurve load, RunResult result, TimeScale scale) {
    double top = load.greatest();
    return new LevelLane(
        load.measure().label(),
        load.measure().print(top),
        steps(load, top, result, scale).stream().filter(step -> step.height() > 0).toList(),
        load.worst().map(worst -> steps(worst, top, result, scale)).orElse(List.of()),
        load.whose() + load.worst().map(worst -> ", line: " + worst.name()).orElse(""));
  }

  /** For a caption that several lanes share: {@code utilisation max 71 % (mean of servers)}. */
  String inWords() {
    return name + " max " + greatest + (note.isEmpty() ? "" : " (" + note + ")");
  }

  private static List<Step> steps(LoadCurve load, double top, RunResult result, TimeScale scale) {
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
