package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/**
 * A policy by its name. Found through {@link java.util.ServiceLoader}: list the class in {@code
 * META-INF/services/dev.faultline.protocols.balancer.policy.PolicyProvider}. It holds nothing that
 * could change a run.
 */
@API(status = API.Status.STABLE)
public interface PolicyProvider {
  /** What scenarios write after {@code policy}: lower-case letters, digits and hyphens. */
  String word();

  /** A policy that knows nothing yet. */
  Policy create(PolicySettings settings);

  /** What servers have to tell it. */
  default Feedback feedback() {
    return Feedback.NONE;
  }

  /** Whether requests with the same {@link Pick#key} are meant to meet the same server. */
  default boolean goesByKey() {
    return false;
  }

  /** How many requests of each cycle it promises a server of this weight; 0 if it has no cycles. */
  default int turnsPerCycle(int weight) {
    return 0;
  }
}
