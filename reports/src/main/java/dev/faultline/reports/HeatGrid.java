package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The values of a heat map: a row for each server, a column for each window. It holds nothing else
 * of its run.
 *
 * @param serversPerRow more than one where there are too many to tell apart
 * @param window the length of one, virtual nanoseconds
 * @param until where the last one ends
 */
public record HeatGrid(
    LoadMeasure measure, List<Row> rows, int serversPerRow, long window, long until) {
  /**
   * @param name of its first server
   * @param values one for each window
   * @param down the windows for most of which all its servers were down
   */
  public record Row(String name, List<Double> values, List<Integer> down) {
    /** Without a crash. */
    public Row(String name, List<Double> values) {
      this(name, values, List.of());
    }
  }

  /** Of a run that has servers with workers; neighbours share a row where there are too many. */
  public static HeatGrid of(RunResult result, LoadMeasure measure, int mostRows) {
    List<ServerLoad> servers = result.readings().servers();
    int each = Math.ceilDiv(servers.size(), mostRows);
    List<Row> rows = new ArrayList<>();
    for (int first = 0; first < servers.size(); first += each) {
      rows.add(
          row(servers.subList(first, Math.min(first + each, servers.size())), measure, result));
    }
    return new HeatGrid(
        measure, List.copyOf(rows), each, result.readings().period().window(), result.measured());
  }

  /** A mean would hide the one long queue; the highest utilisation of many is always 100 %. */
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

  /** The maps of a run, without that of queues if it would have one shade only. */
  public static List<HeatGrid> worthShowing(RunResult result, int mostRows) {
    return Arrays.stream(LoadMeasure.values())
        .map(measure -> of(result, measure, mostRows))
        .filter(grid -> !grid.isBlank())
        .toList();
  }

  private boolean isBlank() {
    HeatScale scale = HeatScale.of(List.of(this));
    return measure == LoadMeasure.QUEUE && values().allMatch(value -> scale.shade(value) == 0);
  }

  /** What a row shows. */
  public String caption() {
    if (serversPerRow == 1) {
      return measure.label() + " of each server";
    }
    String which = measure == LoadMeasure.QUEUE ? ": the highest of " : ": the mean of ";
    return measure.label() + which + Units.count(serversPerRow, "server") + " in each row";
  }

  DoubleStream values() {
    return rows.stream().flatMap(row -> row.values().stream()).mapToDouble(Double::doubleValue);
  }
}
