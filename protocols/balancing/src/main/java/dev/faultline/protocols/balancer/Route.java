package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.Cluster;
import dev.faultline.protocols.balancer.health.DeterministicSubsetting;
import dev.faultline.protocols.balancer.health.HealthEndpoint;
import dev.faultline.protocols.balancer.health.HealthMessage;
import dev.faultline.protocols.balancer.health.HealthSettings;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.health.RoutingSettings;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;

/**
 * The hosts to which a node sends requests, and the policy that picks among them.
 *
 * @param hosts at least one, each with a weight above 0
 * @param balancers all balancers of the system; they are either the hosts or their callers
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

  /**
   * Returns the clients' route: to the balancers, or this route if there are none. Clients pick a
   * balancer at random, so that each balancer sees Poisson arrivals if the clients send them.
   */
  public Route ofClients() {
    return balancers.isEmpty()
        ? this
        : new Route(balancers, StandardPolicy.RANDOM, config, rules, balancers);
  }

  boolean leadsToBalancers() {
    return hosts.equals(balancers);
  }

  public HealthSettings health() {
    HealthSettings configured = config.health().orElse(HealthSettings.DEFAULT);
    return leadsToBalancers() ? configured.ofBalancers() : configured;
  }

  public RoutingSettings routing() {
    RoutingSettings configured = config.routing().orElse(RoutingSettings.DEFAULT);
    return leadsToBalancers() ? configured.ofBalancers() : configured;
  }

  /** Returns whether health and routing are off, or the only host is a single balancer. */
  private boolean offersAllHosts() {
    return (config.health().isEmpty() && config.routing().isEmpty())
        || (leadsToBalancers() && hosts.size() == 1);
  }

  /** Returns the hosts that a caller uses under {@code routing.subset}. */
  List<NodeId> hostsOf(NodeId node) {
    return DeterministicSubsetting.of(node, hosts, routing());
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

  /** Returns how many requests of each round-robin cycle the policy guarantees a host. */
  public int turnsPerCycle(NodeId host) {
    return policy.turnsPerCycle(config.weight(host));
  }

  /** Returns whether picks follow exact round-robin cycles, which needs a fixed set of hosts. */
  public boolean hasCycles() {
    return offersAllHosts() && turnsPerCycle(hosts.getFirst()) > 0;
  }
}
