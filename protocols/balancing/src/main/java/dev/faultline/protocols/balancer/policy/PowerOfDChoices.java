package dev.faultline.protocols.balancer.policy;

/**
 * Samples a few servers and picks the one with the fewest active requests, ignoring weights. This
 * is Envoy's least request policy for equal weights.
 */
record PowerOfDChoices(int choices) implements Policy {
  @Override
  public Host pick(Pick pick) {
    return pick.leastOf(choices, Host::active);
  }
}
