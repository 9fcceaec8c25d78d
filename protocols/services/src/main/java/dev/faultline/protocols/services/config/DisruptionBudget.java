package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.NotSimulated;
import java.util.Optional;

/** A pod disruption budget. Percentages are rounded up. */
@NotSimulated("selector unhealthyPodEvictionPolicy")
public record DisruptionBudget(
    @About("How many pods must stay ready.") Optional<PodCount> minAvailable,
    @About("How many of the replicas may be unready.") Optional<PodCount> maxUnavailable) {

  public DisruptionBudget {
    if (minAvailable.isPresent() == maxUnavailable.isPresent()) {
      throw new IllegalArgumentException("expected exactly one of minAvailable and maxUnavailable");
    }
    minAvailable.ifPresent(pods -> pods.requireAtMostAll("minAvailable"));
    maxUnavailable.ifPresent(pods -> pods.requireAtMostAll("maxUnavailable"));
  }

  /** Returns how many pods an eviction must leave ready. */
  public int desiredHealthy(int replicas) {
    return minAvailable
        .map(pods -> pods.roundedUp(replicas))
        .orElseGet(() -> Math.max(0, replicas - maxUnavailable.orElseThrow().roundedUp(replicas)));
  }

  /**
   * Returns whether a running pod may be evicted, as the Eviction API decides with the default
   * {@code unhealthyPodEvictionPolicy}, IfHealthyBudget.
   */
  public boolean allowsEviction(boolean isHealthy, long healthyPods, int replicas) {
    int desired = desiredHealthy(replicas);
    return healthyPods > desired || (!isHealthy && healthyPods == desired && desired > 0);
  }
}
