package dev.faultline.output.sweep;

import dev.faultline.reports.HeatGrid;
import dev.faultline.reports.LoadMeasure;
import dev.faultline.simulation.RunResult;

/** Heat maps of a run's server load over time. They are large, so they stay on disk until drawn. */
record LoadHeatMaps(HeatGrid queues, HeatGrid utilisation) {
  private static final int MAX_ROWS = 100;

  static LoadHeatMaps of(RunResult result) {
    return new LoadHeatMaps(grid(result, LoadMeasure.QUEUE), grid(result, LoadMeasure.UTILISATION));
  }

  private static HeatGrid grid(RunResult result, LoadMeasure measure) {
    HeatGrid exact = HeatGrid.of(result, measure, MAX_ROWS);
    return new HeatGrid(
        measure,
        exact.rows().stream().map(LoadHeatMaps::rounded).toList(),
        exact.serversPerRow(),
        exact.window(),
        exact.until());
  }

  /** Rounds values up to two decimals, which preserves their colour in the map. */
  private static HeatGrid.Row rounded(HeatGrid.Row row) {
    return new HeatGrid.Row(
        row.name(),
        row.values().stream().map(value -> Math.ceil(value * 100) / 100).toList(),
        row.down());
  }

  /** Returns whether any queue formed; otherwise the queue map would be blank. */
  boolean hasQueues() {
    return queues.rows().stream()
        .flatMap(row -> row.values().stream())
        .anyMatch(queue -> queue >= 1);
  }
}
