package dev.faultline.reports.problems;

import dev.faultline.check.Validation;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.FigureThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.OutcomeThreshold;
import dev.faultline.metrics.ScopedThreshold;
import java.util.List;
import java.util.stream.Stream;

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

  /** Returns whether a gate limits this metric, or each subject's part of it that is not zero. */
  boolean limits(Metric metric, Measurements measured) {
    List<Metric> parts =
        Stream.concat(measured.values().stream(), measured.aliasedValues().stream())
            .filter(value -> value.knownAmount().orElse(0.0) != 0)
            .map(MetricValue::metric)
            .filter(part ->
                !part.subject().isSystem()
                    && part.name().equals(metric.about(part.subject()).name()))
            .toList();
    return has(metric.checkName())
        || (metric.subject().isSystem()
            && !parts.isEmpty()
            && parts.stream().allMatch(part -> has(part.checkName())));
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
