package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.Cluster;
import dev.faultline.protocols.balancer.health.HealthEndpoint;
import dev.faultline.protocols.balancer.health.HealthMessage;
import dev.faultline.protocols.balancer.health.HealthSettings;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.health.RoutingSettings;
import dev.faultline.protocols.balancer.health.Subsets;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;

/**
 * Where a node sends its requests, and how it picks.
 *
 * @param hosts one at least, each of a weight above 0
 * @param balancers those of the system, who are either the hosts or those who send to them
 */
public record Route(
    List<NodeId> hosts,
    PolicyProvider policy,
    BalancerConfig config,
    BalancerRules rules,
    List<NodeId> balancers) {
  public Route {
    hosts = List.copyOf(hosts);
    balancers = List.copyOf(balancers);
  }

  /** From clients straight to servers. */
  public Route(
      List<NodeId> hosts, PolicyProvider policy, BalancerConfig config, BalancerRules rules) {
    this(hosts, policy, config, rules, List.of());
  }

  /** Clients pick balancers at random, which leaves Poisson arrivals what they are. */
  public Route ofClients() {
    return balancers.isEmpty()
        ? this
        : new Route(balancers, StandardPolicy.RANDOM, config, rules, balancers);
  }

  boolean leadsToBalancers() {
    return hosts.equals(balancers);
  }

  /** What applies to these hosts. */
  public HealthSettings health() {
    HealthSettings stated = config.health().orElse(HealthSettings.DEFAULT);
    return leadsToBalancers() ? stated.ofBalancers() : stated;
  }

  /** What applies to these hosts. */
  public RoutingSettings routing() {
    RoutingSettings stated = config.routing().orElse(RoutingSettings.DEFAULT);
    return leadsToBalancers() ? stated.ofBalancers() : stated;
  }

  /** Nobody watches an only balancer: there is no other to turn to. */
  private boolean offersAllHosts() {
    return (config.health().isEmpty() && config.routing().isEmpty())
        || (leadsToBalancers() && hosts.size() == 1);
  }

  /** The hosts that one node knows. */
  List<NodeId> hostsOf(NodeId node) {
    return Subsets.of(node, hosts, routing());
  }

  HostSet hostSet(Context<HealthMessage> context, List<Host> known) {
    return offersAllHosts() ? HostSet.of(known) : HostSet.of(context, cluster(), known);
  }

  private Cluster cluster() {
    return leadsToBalancers()
        ? new Cluster("balancers", health(), routing(), List.of(), false)
        : new Cluster("servers", health(), routing(), balancers, policy.goesByKey());
  }

  HealthEndpoint endpoint(Context<HealthMessage> context) {
    return new HealthEndpoint(
        context, health(), config.probeErrors().getOrDefault(context.self(), Share.NONE));
  }

  /** How many requests of each cycle the policy promises a host. */
  public int turnsPerCycle(NodeId host) {
    return policy.turnsPerCycle(config.weight(host));
  }

  /** Cycles are promised only over hosts that never change. */
  public boolean hasCycles() {
    return offersAllHosts() && turnsPerCycle(hosts.getFirst()) > 0;
  }
}
