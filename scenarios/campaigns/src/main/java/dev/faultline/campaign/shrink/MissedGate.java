package dev.faultline.campaign.shrink;

import dev.faultline.check.Validation;
import dev.faultline.figures.MetricUnit;
import dev.faultline.metrics.CountThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.MetricLimit;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;

/**
 * Recognizes the failure of a gate that judges a system under its load. One request that meets a
 * crash or the first election misses such a gate in any system, so no fix would make that pass.
 */
public final class MissedGate {
  private MissedGate() {}

  /** Returns whether the first violation of a run is that of such a gate. */
  public static boolean in(Scenario scenario, RunResult run) {
    return run.violations().stream().limit(1).anyMatch(first -> is(first.check(), scenario, run));
  }

  /**
   * Returns whether a scenario has such a gate with this name. Only a count needs no clients: a run
   * that is cut short misses any minimum.
   *
   * @param run has the units of the system's figures
   */
  static boolean is(String check, Scenario scenario, RunResult run) {
    return scenario.thresholds().stream()
        .filter(gate -> scenario.workload().isPresent() || gate instanceof CountThreshold)
        .anyMatch(gate -> gate.name().equals(check) && !countsAnomalies(gate, run));
  }

  /** A few operations explain a lost write or a duplicate, as they do a violated invariant. */
  private static boolean countsAnomalies(Validation gate, RunResult run) {
    if (gate instanceof MetricThreshold figure) {
      return run.ending()
          .readings()
          .figures()
          .flatMap(all -> all.value(figure.metricName()))
          .map(value -> value.metric().unit())
          .filter(unit -> figure.limits().stream().allMatch(limit -> allowsNone(limit, unit)))
          .isPresent();
    }
    return (gate instanceof CountThreshold count && count.allowsNone())
        || gate instanceof ImpactThreshold.ExecutedTwice
        || gate instanceof ImpactThreshold.WritesLost;
  }

  /** Returns whether a single occurrence misses a limit, however long the run is. */
  private static boolean allowsNone(MetricLimit limit, MetricUnit unit) {
    if (!limit.isUpper()) {
      return unit == MetricUnit.SHARE && limit.in(unit) >= 1;
    }
    return unit == MetricUnit.COUNT ? !limit.admits(1, unit) : limit.in(unit) == 0;
  }
}
