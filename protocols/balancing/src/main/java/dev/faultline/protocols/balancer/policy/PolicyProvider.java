package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;

/**
 * A factory for a named policy, found through {@link java.util.ServiceLoader}: list the class in
 * {@code META-INF/services/dev.faultline.protocols.balancer.policy.PolicyProvider}. It must hold no
 * state that could affect a run.
 */
@API(status = API.Status.STABLE)
public interface PolicyProvider {
  /** Returns the name for the {@code policy} setting: lower-case letters, digits and hyphens. */
  String word();

  /** Creates a policy in its initial state. */
  Policy create(PolicySettings settings);

  /** Returns the feedback that the policy needs from servers. */
  default Feedback feedback() {
    return Feedback.NONE;
  }

  /** Returns whether requests with the same {@link Pick#key} should reach the same server. */
  default boolean goesByKey() {
    return false;
  }

  /** Returns the requests per cycle that a server of this weight gets; 0 if there are no cycles. */
  default int turnsPerCycle(int weight) {
    return 0;
  }
}
