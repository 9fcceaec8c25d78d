package dev.faultline.protocols.balancer.policy;

/** Any server, whatever its weight: Envoy's random load balancer. */
final class UniformRandom implements Policy {
  @Override
  public Host pick(Pick pick) {
    return pick.any();
  }
}
