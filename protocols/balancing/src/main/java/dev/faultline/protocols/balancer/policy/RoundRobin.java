package dev.faultline.protocols.balancer.policy;

import java.util.List;

/**
 * Picks each server in turn, ignoring weights. Like gRPC's {@code round_robin}, it starts at a
 * random server, so that balancers that start together do not move in lockstep.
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
