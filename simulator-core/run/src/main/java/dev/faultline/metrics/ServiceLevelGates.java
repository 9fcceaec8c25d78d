package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.figures.Metric;
import dev.faultline.figures.UnseenLoss;
import java.util.List;
import java.util.Optional;

/** Rules for the gates that judge only how often and how fast the clients' operations succeed. */
public final class ServiceLevelGates {
  private ServiceLevelGates() {}

  public static boolean includes(Validation check) {
    Validation gate = WindowedThreshold.unscoped(check);
    return gate instanceof AvailabilityThreshold
        || gate instanceof LatencyThreshold
        || gate instanceof ErrorBudgetThreshold
        || gate instanceof OperationOutcomeThreshold
        || gate instanceof ImpactThreshold.TimeToDetect
        || gate instanceof ImpactThreshold.TimeToRecover
        || gate instanceof ImpactThreshold.RequestsLost;
  }

  /**
   * Judges a check. A gate is undecided instead of passing if the system lost more than the limit
   * allows after the operations had succeeded, and no other gate is on that loss.
   *
   * @param all the checks of the run
   */
  public static Validation.Judgement judge(Validation check, List<Validation> all, Ending ending) {
    return ThresholdResultBuilder.undecidedIf(
        check.judge(ending), () -> unseenLoss(check, all, ending));
  }

  private static Optional<String> unseenLoss(
      Validation check, List<Validation> all, Ending ending) {
    if (!(check instanceof LossSensitiveGate gate)) {
      return Optional.empty();
    }
    return ending.readings().measurements().unseenLosses().stream()
        .filter(problem ->
            problem
                .unseenLoss()
                .filter(loss -> all.stream().noneMatch(other -> limits(other, loss)))
                .filter(loss -> gate.missesLimitWith(loss, ending))
                .isPresent())
        .findFirst()
        .map(problem ->
            problem.summary()
                + ", which the clients' operations do not show; add a gate such as "
                + MetricThreshold.yaml(problem.metric(), problem.limit()));
  }

  /** Returns whether a gate is on the loss itself. */
  private static boolean limits(Validation gate, UnseenLoss loss) {
    return gate instanceof MetricThreshold figure
        ? loss.figures().stream().map(Metric::key).anyMatch(figure.metricKey()::equals)
        : gate instanceof ImpactThreshold.WritesLost && !loss.discardedAt().isEmpty();
  }
}
