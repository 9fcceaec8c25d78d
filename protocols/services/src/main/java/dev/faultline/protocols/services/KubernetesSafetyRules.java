package dev.faultline.protocols.services;

import dev.faultline.protocols.balancer.Answer;

/** The rules that the invariants depend on. A flaw overrides one of them. */
public class KubernetesSafetyRules {

  /** A pod leaves the endpoints as soon as it is terminating, while it may still be ready. */
  public ApiObject.Routing routing(ApiObject.Pod pod) {
    return pod.routing();
  }

  /** A rolling update removes old pods only as far as new ones have become available. */
  public int availableForRollout(int available, int existing) {
    return available;
  }

  /** A disruption budget does not count pods that are already terminating. */
  public boolean countsForBudget(ApiObject.Pod pod) {
    return pod.isHealthy();
  }

  /** A request that the network has duplicated is handled once. */
  public boolean accepts(boolean isFirstCopy) {
    return isFirstCopy;
  }

  /** Every call ends with its answer, whichever that is. */
  public boolean endsCall(Answer answer) {
    return true;
  }
}
