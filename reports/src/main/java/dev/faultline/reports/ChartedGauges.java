package dev.faultline.reports;

import dev.faultline.history.GaugeSeries;
import dev.faultline.simulation.RunResult;
import dev.faultline.workload.SessionPool;
import java.util.List;

/** Selects the gauges that the images and the page show. */
public final class ChartedGauges {
  private ChartedGauges() {}

  /** Leaves out the clients' pools of sessions, which belong to the workload and not the system. */
  public static List<GaugeSeries> of(RunResult result) {
    return result.levels().stream()
        .filter(level -> !level.name().equals(SessionPool.LEVEL))
        .toList();
  }
}
