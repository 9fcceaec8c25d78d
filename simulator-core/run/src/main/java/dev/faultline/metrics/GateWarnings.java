package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import java.util.Optional;

/** The warnings of several gates about a part of the run that they did not cover. */
final class GateWarnings {
  private GateWarnings() {}

  /** Finds that client crashes removed more operations than remain. */
  static Optional<String> clientsDown(OperationStats stats) {
    long died = stats.counts().of(OperationClass.CLIENT_DIED);
    return died > stats.counts().counted()
        ? Optional.of(
            died + " more operations could not be judged, because their clients were down")
        : Optional.empty();
  }

  /** Finds a long period of only refusals, as when stock runs out. */
  static Optional<String> onlyRefusals(Ending ending) {
    return Traffic.of(ending)
        .serviceLevels()
        .onlyRefusals()
        .map(span ->
            "in "
                + ThresholdResultBuilder.span(span.from(), span.to())
                + " operations were refused and none succeeded, so nothing was tested");
  }

  /** Finds losses outside all impact periods, which a gate on faults does not count. */
  static Optional<String> unattributedLosses(Ending ending) {
    return FaultImpactAnalysis.of(ending)
        .filter(impacts -> impacts.unattributedLosses() > 0)
        .map(impacts ->
            impacts.unattributedLosses()
                + " more operations than without faults were lost outside the impact periods"
                + impacts.unexplained().stream()
                    .findFirst()
                    .map(
                        loss -> ", first in " + ThresholdResultBuilder.span(loss.from(), loss.to()))
                    .orElse("")
                + ", perhaps a late effect of a fault");
  }
}
