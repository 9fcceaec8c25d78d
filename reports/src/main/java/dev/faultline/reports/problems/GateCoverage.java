package dev.faultline.reports.problems;

import dev.faultline.check.Validation;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.FigureThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.LogThreshold;
import dev.faultline.metrics.OutcomeThreshold;
import dev.faultline.metrics.ScopedThreshold;
import dev.faultline.partitioned.KafkaMetric;
import java.util.List;

/**
 * Says what the gates of a scenario cover. Any limit counts, because the user has chosen it.
 *
 * @param outcomes how the measured operations of the run ended
 */
record GateCoverage(List<Validation> gates, ClassCounts outcomes) {
  static final String AVAILABILITY = "availability";
  static final String WRITES_LOST = "writesLost";
  static final String EXECUTED_TWICE = "executedTwice";

  /** Returns whether a gate has this name, or bounds the losses if that is {@code availability}. */
  boolean has(String check) {
    return gates.stream()
        .anyMatch(
            gate -> check.equals(AVAILABILITY) ? boundsLosses(gate) : gate.name().equals(check));
  }

  /** Returns whether a gate limits this figure of a topic or group. */
  boolean has(KafkaMetric measure, String subject) {
    return gates.stream()
        .anyMatch(gate ->
            gate instanceof LogThreshold log
                && log.measure() == measure
                && log.subject().map(subject::equals).orElse(true));
  }

  /** A limit on failures says nothing about a run whose operations timed out, and vice versa. */
  private boolean boundsLosses(String outcome) {
    long failed = outcomes.of(OperationClass.FAILED);
    long timedOut = outcomes.of(OperationClass.TIMED_OUT);
    return outcome.equals(OperationClass.SUCCEEDED.key())
        || outcome.equals(BusinessOutcome.COMPLETED.key())
        || (outcome.equals(OperationClass.FAILED.key()) && failed >= timedOut)
        || (outcome.equals(OperationClass.TIMED_OUT.key()) && timedOut >= failed);
  }

  private boolean boundsLosses(Validation gate) {
    return switch (ScopedThreshold.unscoped(gate)) {
      case AvailabilityThreshold availability -> availability.of().isEmpty();
      case ImpactThreshold.RequestsLost lost -> true;
      case OutcomeThreshold limits ->
          limits.bounds().stream().anyMatch(bound -> boundsLosses(bound.key()));
      case FigureThreshold figure ->
          figure.alias().filter(alias -> alias.boundsLosses(figure)).isPresent();
      default -> false;
    };
  }
}
