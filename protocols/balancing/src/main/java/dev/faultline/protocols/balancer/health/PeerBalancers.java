package dev.faultline.protocols.balancer.health;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The balancers that share the servers under zone-aware routing. With active health checks they
 * probe each other, so that the servers in a dead balancer's zone get requests from the others.
 * Envoy gets the same information from its local cluster.
 */
final class PeerBalancers {
  private final NodeId self;
  private final List<NodeId> all;
  private final List<Host> peers = new ArrayList<>();
  private final HostHealth health;

  /** Another balancer; it gets probes and no requests. */
  private record Peer(NodeId id, int index, int weight, int active) implements Host {}

  PeerBalancers(Context<?> context, Cluster cluster, Runnable changed) {
    this.self = context.self();
    this.all = cluster.routing().zoneAware() ? cluster.callers() : List.of();
    for (NodeId caller : all) {
      if (!caller.equals(self)) {
        peers.add(new Peer(caller, peers.size(), 1, 0));
      }
    }
    Cluster balancers =
        new Cluster(
            "balancers", cluster.health().ofBalancers(), cluster.routing(), List.of(), false);
    this.health = new HostHealth(context, balancers, peers.size(), changed);
  }

  HealthChecker.Group peers() {
    return new HealthChecker.Group(peers, health);
  }

  /** Returns the healthy balancers, including this node; empty if the callers are clients. */
  List<NodeId> healthy() {
    return all.isEmpty()
        ? all
        : Stream.concat(Stream.of(self), peers.stream().filter(health::isAvailable).map(Host::id))
            .toList();
  }
}
