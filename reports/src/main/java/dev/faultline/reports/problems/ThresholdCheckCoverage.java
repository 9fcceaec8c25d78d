package dev.faultline.reports.problems;

import dev.faultline.check.Validation;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.ImpactThreshold;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.OperationOutcomeThreshold;
import dev.faultline.metrics.WindowedThreshold;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says what the gates of a scenario cover. Any limit counts, because the user has chosen it.
 *
 * @param outcomes how the measured operations of the run ended
 */
record ThresholdCheckCoverage(List<Validation> gates, ClassCounts outcomes) {
  static final String AVAILABILITY = UncheckedProblem.AVAILABILITY;
  static final String TIME_TO_RECOVER = "timeToRecover";
  static final String WRITES_LOST = UncheckedProblem.WRITES_LOST;
  static final String EXECUTED_TWICE = "executedTwice";

  /** Returns whether a gate has this name, or bounds the losses if that is {@code availability}. */
  boolean has(String check) {
    return gates.stream()
        .anyMatch(
            gate -> check.equals(AVAILABILITY) ? boundsLosses(gate) : gate.name().equals(check));
  }

  boolean boundsLatency() {
    return gates.stream()
        .anyMatch(gate -> WindowedThreshold.unscoped(gate) instanceof LatencyThreshold);
  }

  /**
   * Returns what no gate covers of a problem. Gates on single subjects cover their part of a count,
   * and any other problem only if each subject whose value is not zero has one.
   */
  Optional<Problem> uncovered(Problem problem, Measurements measured) {
    if (has(problem.metric().checkName())) {
      return Optional.empty();
    }
    List<MetricValue> parts = nonZeroParts(problem.metric(), measured);
    List<MetricValue> ungated =
        parts.stream().filter(part -> !has(part.metric().checkName())).toList();
    if (ungated.size() == parts.size()) {
      return Optional.of(problem);
    }
    if (ungated.isEmpty()) {
      return Optional.empty();
    }
    boolean isSum = problem.count().equals(Optional.of(sum(parts)));
    return Optional.of(isSum ? problem.withCount(sum(ungated)) : problem);
  }

  /** Returns the values that single subjects have for a metric of the whole system. */
  private static List<MetricValue> nonZeroParts(Metric whole, Measurements measured) {
    return Stream.concat(measured.values().stream(), measured.aliasedValues().stream())
        .filter(value -> value.knownAmount().orElse(0.0) != 0)
        .filter(value -> whole.subject().isSystem() && !value.metric().subject().isSystem())
        .filter(value -> value.metric().name().equals(whole.about(value.metric().subject()).name()))
        .toList();
  }

  private static long sum(List<MetricValue> values) {
    return Math.round(values.stream().mapToDouble(each -> each.knownAmount().orElseThrow()).sum());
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
    return switch (WindowedThreshold.unscoped(gate)) {
      case AvailabilityThreshold availability -> availability.of().isEmpty();
      case ImpactThreshold.RequestsLost lost -> true;
      case ErrorBudgetThreshold budget -> true;
      case OperationOutcomeThreshold limits ->
          limits.bounds().stream().anyMatch(bound -> boundsLosses(bound.key()));
      case MetricThreshold figure ->
          figure.alias().filter(alias -> alias.boundsLosses(figure)).isPresent();
      default -> false;
    };
  }
}
