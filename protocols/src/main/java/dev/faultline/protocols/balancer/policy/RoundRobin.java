package dev.faultline.protocols.balancer.policy;

import java.util.List;

/**
 * Each server in turn, whatever its weight. As gRPC's {@code round_robin}, it begins at a random
 * one, so that balancers which start together do not go in step.
 */
final class RoundRobin implements Policy {
  private int last = -1;

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    last = last < 0 ? pick.random().nextInt(hosts.size()) : (last + 1) % hosts.size();
    return hosts.get(last);
  }
}
