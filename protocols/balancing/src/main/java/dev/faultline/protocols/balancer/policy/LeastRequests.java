package dev.faultline.protocols.balancer.policy;

/**
 * Envoy's weighted least request, with a full scan. With equal weights it picks the server with the
 * fewest active requests. Otherwise it is a weighted round robin, and active requests lower a
 * server's weight.
 */
final class LeastRequests implements Policy {
  private final double bias;
  private final Policy weighted = new SmoothWeightedRoundRobin(this::effectiveWeight);
  private final PerList<Boolean> weightsDiffer =
      new PerList<>(
          hosts -> hosts.stream().anyMatch(host -> host.weight() != hosts.getFirst().weight()));

  LeastRequests(double bias) {
    this.bias = bias;
  }

  @Override
  public Host pick(Pick pick) {
    return weightsDiffer.of(pick.hosts()) ? weighted.pick(pick) : pick.least(Host::active);
  }

  double effectiveWeight(Host host) {
    return host.weight() / StrictMath.pow(host.active() + 1, bias);
  }
}
