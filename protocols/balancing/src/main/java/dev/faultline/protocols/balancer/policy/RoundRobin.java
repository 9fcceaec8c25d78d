package dev.faultline.protocols.balancer.policy;

import java.util.List;

/**
 * Each server in turn, whatever its weight. As gRPC's {@code round_robin}, it begins at a random
 * one, so that balancers which start together do not go in step.
 */
final class RoundRobin implements Policy {
  private final PerList<Cycle> cycles = new PerList<>(hosts -> new Cycle());

  private static final class Cycle {
    private int last = -1;
  }

  @Override
  public Host pick(Pick pick) {
    List<Host> hosts = pick.hosts();
    Cycle cycle = cycles.of(hosts);
    cycle.last =
        cycle.last < 0 ? pick.random().nextInt(hosts.size()) : (cycle.last + 1) % hosts.size();
    return hosts.get(cycle.last);
  }
}
