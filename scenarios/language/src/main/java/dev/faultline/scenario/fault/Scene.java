package dev.faultline.scenario.fault;

import dev.faultline.network.Placement.Site;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * What faults can be about.
 *
 * @param members the servers that are members from the start
 * @param servers members and spares
 * @param groups the names of the groups of servers
 * @param losable the servers whose disks may be lost
 * @param facts the names of what servers report; empty when they cannot be told
 * @param messages the names of what nodes send; empty when they cannot be told
 * @param duration length of the fault phase
 * @param budget what the system tolerates
 * @param sites the regions, zones and racks in which servers stand
 */
public record Scene(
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
  public Scene {
    members = List.copyOf(members);
    servers = List.copyOf(servers);
    clients = List.copyOf(clients);
    groups = List.copyOf(groups);
    losable = List.copyOf(losable);
    facts = List.copyOf(facts);
    messages = List.copyOf(messages);
    sites = List.copyOf(sites);
  }

  /** With all nodes in one place. */
  public Scene(
      List<NodeId> members,
      List<NodeId> servers,
      List<NodeId> clients,
      List<String> groups,
      List<NodeId> losable,
      List<String> facts,
      List<String> messages,
      Duration duration,
      FaultBudget budget) {
    this(members, servers, clients, groups, losable, facts, messages, duration, budget, List.of());
  }
}
