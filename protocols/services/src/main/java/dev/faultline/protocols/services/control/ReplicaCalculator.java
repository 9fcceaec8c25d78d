package dev.faultline.protocols.services.control;

import java.util.List;
import java.util.OptionalInt;

/**
 * The number of replicas that one metric asks for, after {@code replica_calculator.go}.
 *
 * @param target the wanted mean of the values
 * @param isUtilization whether the values are percentages of the request, whose mean is truncated
 */
record ReplicaCalculator(double target, boolean isUtilization) {

  private static final double TOLERANCE = 0.1;

  /**
   * The pods of a service that are not being deleted.
   *
   * @param values the metric of each ready pod that has one
   * @param unready the pending pods and, for CPU, those that are still starting
   * @param missing the other pods without a metric
   */
  record Pods(List<Double> values, int unready, int missing) {}

  /** Returns the recommendation; empty if no ready pod has a metric. */
  OptionalInt replicas(int current, Pods pods) {
    if (pods.values().isEmpty()) {
      return OptionalInt.empty();
    }
    double sum = pods.values().stream().mapToDouble(Double::doubleValue).sum();
    int count = pods.values().size();
    double ratio = ratio(sum, count);
    if (pods.missing() == 0 && !(pods.unready() > 0 && ratio > 1)) {
      return OptionalInt.of(isTolerated(ratio) ? current : (int) Math.ceil(ratio * count));
    }
    // Unknown pods are assumed to be whatever dampens the change.
    if (ratio < 1) {
      sum += pods.missing() * (isUtilization ? Math.max(100, target) : target);
      count += pods.missing();
    } else if (ratio > 1) {
      count += pods.missing() + pods.unready();
    }
    double dampened = ratio(sum, count);
    int replicas = (int) Math.ceil(dampened * count);
    boolean reverses =
        (dampened - 1) * (ratio - 1) < 0 || (dampened - 1) * (replicas - current) < 0;
    return OptionalInt.of(isTolerated(dampened) || reverses ? current : replicas);
  }

  private double ratio(double sum, int count) {
    return (isUtilization ? Math.floor(sum / count) : sum / count) / target;
  }

  private static boolean isTolerated(double ratio) {
    return 1 - TOLERANCE <= ratio && ratio <= 1 + TOLERANCE;
  }
}
