package dev.faultline.campaign.shrink;

import dev.faultline.campaign.FailureSignature;
import dev.faultline.check.Anomaly;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.StalledSystemState;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.external.ExternalProcessConfig;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the failure being shrunk: the first violated check of a run, and the details that
 * distinguish different bugs with the same check.
 *
 * @param shape the text of the failure signature; empty to match any
 * @param standstill what the system still does during a stall; empty to match any
 * @param needsRecovery whether the failure is detected in the recovery phase
 */
record FailureToPreserve(
    String check, String shape, Optional<StalledSystemState> standstill, boolean needsRecovery) {
  /** The name of the check that requires clients to make progress after the faults end. */
  static final String LIVENESS = "liveness";

  /** Returns the failure of a run; empty if it has no violation. */
  static Optional<FailureToPreserve> of(RunResult result) {
    return result.violations().stream().findFirst().map(FailureToPreserve::of);
  }

  private static FailureToPreserve of(Violation violation) {
    return new FailureToPreserve(
        violation.check(), shape(violation), violation.standstill(), violation.needsRecovery());
  }

  /**
   * Returns the text of the violation's failure signature. It is empty, which matches any
   * signature, if the violation has no stack trace, conflicting facts or named anomaly, as for a
   * non-linearizable history.
   */
  private static String shape(Violation violation) {
    return violation.stack().isEmpty()
            && violation.evidence().isEmpty()
            && !hasNamedAnomaly(violation)
            && !violation.isOfNodeFailure()
        ? ""
        : FailureSignature.of(violation).text();
  }

  /** Excludes {@code linearizable}, whose signature changes once the search can decide. */
  private static boolean hasNamedAnomaly(Violation violation) {
    return violation.anomaly().flatMap(Anomaly::report).isPresent()
        && !violation.check().equals(ConsistencyModel.LINEARIZABLE.key());
  }

  /** Returns a failure that matches any violation of the check. */
  static FailureToPreserve of(String check, PreparedRun run) {
    boolean atRest =
        run.invariants().stream().anyMatch(rule -> rule.name().equals(check) && rule.judgesRest());
    return new FailureToPreserve(
        check,
        "",
        Optional.empty(),
        atRest || check.equals(LIVENESS) || check.equals(ConsistencyModel.EVENTUAL.key()));
  }

  /** Returns whether a run with this number of servers fails in the same way. */
  boolean isMetBy(RunResult result, int servers) {
    return of(result)
        .filter(other -> check.equals(other.check))
        .filter(other -> shape.isEmpty() || shape.equals(other.shape))
        .filter(other -> isStuckLike(other, servers))
        .isPresent();
  }

  private boolean isStuckLike(FailureToPreserve other, int servers) {
    return standstill.isEmpty()
        || other.standstill.isEmpty()
        || (servers == 1
            ? standstill.get().isLedLike(other.standstill.get())
            : standstill.get().isLike(other.standstill.get()));
  }

  /** Returns the checks of a scenario that are needed to detect this failure. */
  List<Check> among(Scenario scenario) {
    Optional<Check> ofModel =
        ConsistencyModel.named(check)
            .map(Check::of)
            .filter(
                model -> model instanceof Check.Linearizable || scenario.checks().contains(model));
    if (ofModel.isPresent()) {
      return List.of(ofModel.get());
    }
    if (scenario.system().config() instanceof ExternalProcessConfig processes
        && processes.failureNames().contains(check)) {
      return List.of(new Check.Rules(scenario.system().protocol()));
    }
    List<Check> limits =
        scenario.checks().stream()
            .filter(
                each -> each instanceof Check.Limit limit && limit.threshold().name().equals(check))
            .toList();
    if (!limits.isEmpty()) {
      return limits;
    }
    return check.contains("/") ? List.of(new Check.Rule(check)) : scenario.checks();
  }
}
