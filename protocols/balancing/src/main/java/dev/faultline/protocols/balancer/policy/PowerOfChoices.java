package dev.faultline.protocols.balancer.policy;

/**
 * Of a few servers drawn at random, the one with the fewest active requests, whatever its weight:
 * what Envoy's least request does where weights are equal.
 */
record PowerOfChoices(int choices) implements Policy {
  @Override
  public Host pick(Pick pick) {
    return pick.leastOf(choices, Host::active);
  }
}
