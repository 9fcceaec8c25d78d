package dev.faultline.metrics;

import dev.faultline.check.Ending;
import java.util.List;
import java.util.Optional;

/** The impact of each fault of a run, and the service dips that are attributed to no fault. */
public record ImpactReport(List<FaultImpact> faults, List<UnexplainedLoss> unexplained) {
  /** Computes the impact of each fault and the unattributed dips from one analysis of the run. */
  public static ImpactReport of(Ending ending) {
    Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
    return new ImpactReport(
        FaultImpactAnalysis.perFault(analysis),
        analysis.map(FaultImpactAnalysis::unexplained).orElse(List.of()));
  }
}
