package dev.faultline.reports.problems;

import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.CallGraphThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.LogThreshold;
import dev.faultline.metrics.OutcomeThreshold;
import dev.faultline.metrics.ScopedThreshold;
import dev.faultline.partitioned.LogMeasure;
import java.util.List;
import java.util.Set;

/** Says what the gates of a scenario cover. Any limit counts, because the user has chosen it. */
record GateCoverage(List<Validation> gates) {
  static final String AVAILABILITY = "availability";
  static final String WRITES_LOST = "writesLost";
  static final String EXECUTED_TWICE = "executedTwice";

  private static final String INGRESS = "ingress";

  /** The outcomes whose limit bounds the losses of a run. */
  private static final Set<String> LOSS_OUTCOMES =
      Set.of(
          OperationClass.SUCCEEDED.key(),
          OperationClass.FAILED.key(),
          OperationClass.TIMED_OUT.key(),
          BusinessOutcome.COMPLETED.key());

  /** Returns whether a gate has this name, or bounds the losses if that is {@code availability}. */
  boolean has(String check) {
    return gates.stream()
        .anyMatch(
            gate -> check.equals(AVAILABILITY) ? boundsLosses(gate) : gate.name().equals(check));
  }

  /** Returns whether a gate limits this figure of a topic or group. */
  boolean has(LogMeasure measure, String subject) {
    return gates.stream()
        .anyMatch(gate ->
            gate instanceof LogThreshold log
                && log.measure() == measure
                && log.subject().map(subject::equals).orElse(true));
  }

  private static boolean boundsLosses(Validation gate) {
    return switch (ScopedThreshold.unscoped(gate)) {
      case AvailabilityThreshold availability -> availability.of().isEmpty();
      case ImpactThreshold.RequestsLost lost -> true;
      case OutcomeThreshold outcomes ->
          outcomes.bounds().stream().anyMatch(bound -> LOSS_OUTCOMES.contains(bound.key()));
      case CallGraphThreshold edge ->
          edge.measure() == CallGraphThreshold.Measure.AVAILABILITY
              && edge.caller().filter(INGRESS::equals).isPresent();
      default -> false;
    };
  }
}
