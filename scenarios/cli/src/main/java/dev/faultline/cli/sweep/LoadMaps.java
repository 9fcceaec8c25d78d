package dev.faultline.cli.sweep;

import dev.faultline.reports.HeatGrid;
import dev.faultline.reports.LoadMeasure;
import dev.faultline.simulation.RunResult;

/** The load of the servers of a run over time. It is large, and waits on disk until it is drawn. */
record LoadMaps(HeatGrid queues, HeatGrid utilisation) {
  private static final int MOST_ROWS = 100;

  static LoadMaps of(RunResult result) {
    return new LoadMaps(grid(result, LoadMeasure.QUEUE), grid(result, LoadMeasure.UTILISATION));
  }

  private static HeatGrid grid(RunResult result, LoadMeasure measure) {
    HeatGrid exact = HeatGrid.of(result, measure, MOST_ROWS);
    return new HeatGrid(
        measure,
        exact.rows().stream().map(LoadMaps::rounded).toList(),
        exact.serversPerRow(),
        exact.window(),
        exact.until());
  }

  /** Up to a hundredth, which keeps each value in its shade. */
  private static HeatGrid.Row rounded(HeatGrid.Row row) {
    return new HeatGrid.Row(
        row.name(),
        row.values().stream().map(value -> Math.ceil(value * 100) / 100).toList(),
        row.down());
  }

  /** Without, a map of queues would be blank. */
  boolean hasQueues() {
    return queues.rows().stream()
        .flatMap(row -> row.values().stream())
        .anyMatch(queue -> queue >= 1);
  }
}
