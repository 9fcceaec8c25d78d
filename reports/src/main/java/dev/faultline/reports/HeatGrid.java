package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import dev.faultline.work.ServerLoad;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The values of a heat map: a row per server and a column per window. It holds no reference to the
 * run.
 *
 * @param serversPerRow more than one if there are too many servers for a row each
 * @param window the window length, in virtual nanoseconds
 * @param until the end of the last window
 */
public record HeatGrid(
    LoadMeasure measure, List<Row> rows, int serversPerRow, long window, long until) {
  /**
   * One row of the heat map, for one server or several adjacent ones.
   *
   * @param name the name of the row's first server
   * @param values one per time window
   * @param down the windows during most of which all of the row's servers were down
   */
  public record Row(String name, List<Double> values, List<Integer> down) {}

  /** Builds the grid for a run with workers; adjacent servers share a row if necessary. */
  public static HeatGrid of(RunResult result, LoadMeasure measure, int maxRows) {
    List<ServerLoad> servers = result.readings().servers();
    int each = Math.ceilDiv(servers.size(), maxRows);
    List<Row> rows = new ArrayList<>();
    for (int first = 0; first < servers.size(); first += each) {
      rows.add(
          row(servers.subList(first, Math.min(first + each, servers.size())), measure, result));
    }
    return new HeatGrid(
        measure, List.copyOf(rows), each, result.readings().period().window(), result.measured());
  }

  /** Combines servers into one row by their mean; queues by their maximum, to show a long one. */
  private static Row row(List<ServerLoad> servers, LoadMeasure measure, RunResult result) {
    double[] row = new double[servers.getFirst().overTime().size()];
    for (ServerLoad server : servers) {
      double[] values = measure.overTime(server, result);
      Arrays.setAll(
          row,
          i ->
              measure == LoadMeasure.QUEUE
                  ? Math.max(row[i], values[i])
                  : row[i] + values[i] / servers.size());
    }
    List<Integer> down =
        IntStream.range(0, row.length)
            .filter(i -> servers.stream().allMatch(server -> server.overTime().get(i).up() < 0.5))
            .boxed()
            .toList();
    return new Row(servers.getFirst().name(), Arrays.stream(row).boxed().toList(), down);
  }

  /** Returns a run's heat maps, omitting the queue map if it would have only one shade. */
  public static List<HeatGrid> worthShowing(RunResult result, int maxRows) {
    return Arrays.stream(LoadMeasure.values())
        .map(measure -> of(result, measure, maxRows))
        .filter(grid -> !grid.isBlank())
        .toList();
  }

  private boolean isBlank() {
    HeatScale scale = HeatScale.of(List.of(this));
    return measure == LoadMeasure.QUEUE && values().allMatch(value -> scale.shade(value) == 0);
  }

  public String caption() {
    if (serversPerRow == 1) {
      return measure.label() + " of each server";
    }
    String which = measure == LoadMeasure.QUEUE ? ": the highest of " : ": the mean of ";
    return measure.label() + which + NumberFormats.count(serversPerRow, "server") + " in each row";
  }

  public DoubleStream values() {
    return rows.stream().flatMap(row -> row.values().stream()).mapToDouble(Double::doubleValue);
  }
}
