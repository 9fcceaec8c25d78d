package dev.faultline.sweep;

import dev.faultline.history.FaultObservations;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The fault impact summary of a run: the worst availability, lost operations, time to detect and
 * time to recover of any fault, and the run's totals of duplicate executions and lost writes. A
 * metric that does not apply is empty.
 */
public record FaultImpactSummary(
    Optional<Double> share,
    Optional<Long> lost,
    TimeSinceFault detect,
    TimeSinceFault recover,
    Optional<Long> executedTwice,
    Optional<Long> writesLost) {
  static final FaultImpactSummary NONE = of(List.of(), FaultObservations.NONE);

  static FaultImpactSummary of(List<FaultImpact> impacts, FaultObservations symptoms) {
    return new FaultImpactSummary(
        impacts.stream().flatMap(impact -> impact.share().stream()).min(Double::compare),
        impacts.stream().map(FaultImpact::lost).max(Long::compare),
        TimeSinceFault.worst(impacts.stream().map(FaultImpact::neededToDetect)),
        TimeSinceFault.worst(impacts.stream().map(FaultImpact::recover)),
        symptoms.executedTwice().map(FaultObservations.Counts::total),
        symptoms.writesLost().map(FaultObservations.Counts::total));
  }

  /** Returns the worst value of each metric over several runs. */
  static FaultImpactSummary worst(List<FaultImpactSummary> runs) {
    return new FaultImpactSummary(
        runs.stream().flatMap(run -> run.share.stream()).min(Double::compare),
        most(runs, FaultImpactSummary::lost),
        TimeSinceFault.worst(runs.stream().map(FaultImpactSummary::detect)),
        TimeSinceFault.worst(runs.stream().map(FaultImpactSummary::recover)),
        most(runs, FaultImpactSummary::executedTwice),
        most(runs, FaultImpactSummary::writesLost));
  }

  private static Optional<Long> most(
      List<FaultImpactSummary> runs, Function<FaultImpactSummary, Optional<Long>> count) {
    return runs.stream().map(count).flatMap(Optional::stream).max(Long::compare);
  }

  /** Returns whether any fault took effect. */
  public boolean hadFaults() {
    return lost.isPresent();
  }
}
