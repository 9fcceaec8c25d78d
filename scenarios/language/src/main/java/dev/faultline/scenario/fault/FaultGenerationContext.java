package dev.faultline.scenario.fault;

import dev.faultline.network.Placement.Site;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * The context of fault generation: the nodes, names and limits that faults can refer to.
 *
 * @param members the initial members
 * @param servers the members and the spares
 * @param groups the names of the server groups
 * @param losable the servers whose disks may be wiped
 * @param facts the names of the facts; empty if unknown
 * @param messages the names of the messages; empty if unknown
 * @param duration the length of the fault phase
 * @param budget the faults that the system tolerates
 * @param sites the regions, zones and racks that have servers
 * @param services the services of a system that runs containers
 */
public record FaultGenerationContext(
    List<NodeId> members,
    List<NodeId> servers,
    List<NodeId> clients,
    List<String> groups,
    List<NodeId> losable,
    List<String> facts,
    List<String> messages,
    Duration duration,
    FaultBudget budget,
    List<Site> sites,
    List<NodeId> services) {

  public FaultGenerationContext {
    services = List.copyOf(services);
    members = List.copyOf(members);
    servers = List.copyOf(servers);
    clients = List.copyOf(clients);
    groups = List.copyOf(groups);
    losable = List.copyOf(losable);
    facts = List.copyOf(facts);
    messages = List.copyOf(messages);
    sites = List.copyOf(sites);
  }

  public FaultGenerationContext(
      List<NodeId> members,
      List<NodeId> servers,
      List<NodeId> clients,
      List<String> groups,
      List<NodeId> losable,
      List<String> facts,
      List<String> messages,
      Duration duration,
      FaultBudget budget,
      List<Site> sites) {
    this(
        members, servers, clients, groups, losable, facts, messages, duration, budget, sites,
        List.of());
  }

  /** Returns a copy for a system that runs these services. */
  public FaultGenerationContext withServices(List<NodeId> names) {
    return new FaultGenerationContext(
        members, servers, clients, groups, losable, facts, messages, duration, budget, sites,
        names);
  }
}
