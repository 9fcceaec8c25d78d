package dev.faultline.protocols.balancer.policy;

/** Picks a uniformly random server, ignoring weights, like Envoy's random load balancer. */
final class UniformRandom implements Policy {
  @Override
  public Host pick(Pick pick) {
    return pick.any();
  }
}
