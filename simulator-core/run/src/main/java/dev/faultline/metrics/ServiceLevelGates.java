package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.figures.Metric;
import dev.faultline.figures.Problem;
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
    Validation gate = WindowedThreshold.unscoped(check);
    if (!(gate instanceof AvailabilityThreshold || gate instanceof ImpactThreshold.TimeToRecover)) {
      return Optional.empty();
    }
    return ending.readings().measurements().unseenLosses().stream()
        .filter(problem ->
            problem
                .unseenLoss()
                .filter(loss ->
                    exceeds(loss, gate) && all.stream().noneMatch(other -> limits(other, loss)))
                .isPresent())
        .findFirst()
        .map(problem ->
            problem.summary()
                + ", which the clients' operations do not show; add a gate such as "
                + MetricThreshold.yaml(problem.metric(), problem.limit()));
  }

  /** Only a loss that is no outage consists of acknowledged writes. */
  private static boolean limits(Validation gate, Problem.UnseenLoss loss) {
    return gate instanceof MetricThreshold figure
        ? loss.figures().stream().map(Metric::key).anyMatch(figure.metricKey()::equals)
        : gate instanceof ImpactThreshold.WritesLost && loss.outageNanos() == 0;
  }

  private static boolean exceeds(Problem.UnseenLoss loss, Validation gate) {
    return switch (gate) {
      case AvailabilityThreshold availability -> 1 - loss.share() < availability.atLeast().value();
      case ImpactThreshold.TimeToRecover recovery ->
          loss.outageNanos() > 0 && !recovery.threshold().admits((double) loss.outageNanos());
      default -> false;
    };
  }
}
