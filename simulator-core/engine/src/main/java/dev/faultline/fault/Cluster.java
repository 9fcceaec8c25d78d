package dev.faultline.fault;

import dev.faultline.node.Machine;
import dev.faultline.node.SimulatedContainer;
import dev.faultline.order.Order;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machines of a run: servers with their groups, and clients. */
public final class Cluster {
  private final Map<NodeId, Machine<?>> machines = new TreeMap<>();

  /** Holds the same machines as {@link #machines}, for faster lookup; never iterated. */
  private final Map<NodeId, Machine<?>> byName = new HashMap<>();

  private final List<Machine<?>> servers = new ArrayList<>();

  private final Set<NodeId> serverNames = new HashSet<>();
  private List<NodeId> members = new ArrayList<>();
  private long membersSince = Long.MIN_VALUE;
  private int reportedCore;
  private boolean hasServices;

  /** The servers that lost their disk and have not been added back by an admin command. */
  private final Set<NodeId> wipedServers = new TreeSet<>();

  /** The number of membership changes that were started and not reported as successful. */
  private int unconfirmedChanges;

  private final Map<String, Group> groups = new TreeMap<>();
  private final Map<String, List<NodeId>> sparesByGroup = new TreeMap<>();

  private final List<NodeId> clients = new ArrayList<>();

  /** The servers that {@link #isStandalone}; never iterated. */
  private Set<NodeId> standalone = Set.of();

  private @Nullable Machine<?> administrator;

  /** The nodes beside servers and clients in a system that runs containers, such as controllers. */
  private final List<NodeId> infrastructure = new ArrayList<>();

  private @Nullable Machine<?> operator;
  private final ContainerGroups containers = new ContainerGroups();

  /** The nodes that have been leader, the most recently elected last. */
  private final List<NodeId> leaders = new ArrayList<>();

  /** The servers that are never the leader; never iterated. */
  private Set<NodeId> nonLeaders = Set.of();

  private long leaderships;
  private @Nullable NodeId latestLeader;
  private long latestLeaderIncarnation;

  /** Nodes with the same role, of which {@code core} must be up for the system to make progress. */
  record Group(List<NodeId> nodes, int core) {}

  /** Adds a server: an initial member, or else a spare. */
  public void addServer(Machine<?> machine, boolean member) {
    add(machine);
    servers.add(machine);
    serverNames.add(machine.id());
    if (member) {
      members.add(machine.id());
    }
  }

  public void addAdministrator(Machine<?> machine) {
    add(machine);
    administrator = machine;
  }

  /** Adds a node such as a controller, which is neither a server nor a client. */
  public void addInfrastructure(Machine<?> machine) {
    add(machine);
    infrastructure.add(machine.id());
  }

  /** Adds the node that executes rollouts and drains. */
  public void addOperator(Machine<?> machine) {
    addInfrastructure(machine);
    operator = machine;
  }

  /** Declares a group of containers, whose members are named {@code group-1} onwards. */
  public void addContainerGroup(NodeId group) {
    containers.declare(group);
  }

  /** Adds a container that a host has created. It is not among {@link #all}. */
  public void addContainer(SimulatedContainer<?> container) {
    byName.put(container.machine().id(), container.machine());
    containers.add(container);
  }

  /** Makes isolating these servers cut off clients too, as for a container or infrastructure. */
  public void declareStandalone(Collection<NodeId> declared) {
    standalone = new HashSet<>(declared);
  }

  /** Returns whether isolating a node cuts it off from clients too. */
  boolean isStandalone(NodeId node) {
    return standalone.contains(node) || isOrchestrated(node);
  }

  List<NodeId> clients() {
    return clients;
  }

  ContainerGroups containers() {
    return containers;
  }

  List<NodeId> infrastructure() {
    return infrastructure;
  }

  /** Returns the machine that executes rollouts and drains; throws if the system has none. */
  Machine<?> operator() {
    if (operator == null) {
      throw new IllegalArgumentException("this fault needs containers, but the system runs none");
    }
    return operator;
  }

  /** Throws unless this names a node, a container group, or a container that may be created. */
  public void requireKnown(NodeId name) {
    if (!containers.covers(name)) {
      get(name);
    }
  }

  /** Returns false for a container that has not been created yet, or has been removed. */
  boolean exists(NodeId name) {
    Machine<?> machine = byName.get(name);
    if (machine == null) {
      return !containers.covers(name) || containers.isGroup(name);
    }
    SimulatedContainer<?> container = machine.container();
    return container == null || !container.isRemoved();
  }

  /** Returns the machines of these names; a container group stands for its current members. */
  List<Machine<?>> machines(List<NodeId> names) {
    List<Machine<?>> found = new ArrayList<>();
    for (NodeId name : names) {
      found.addAll(containers.isGroup(name) ? containers.members(name) : List.of(get(name)));
    }
    return found;
  }

  /** Adds a machine that belongs to no target of a fault. */
  public void add(Machine<?> machine) {
    machines.put(machine.id(), machine);
    byName.put(machine.id(), machine);
  }

  /** Adds a machine that servers call, and that is neither a server nor a client. */
  public void addService(Machine<?> machine) {
    add(machine);
    hasServices = true;
  }

  boolean hasServices() {
    return hasServices;
  }

  public void addClient(Machine<?> machine) {
    add(machine);
    clients.add(machine.id());
  }

  /** Adds a group of servers, of which {@code core} must be up for the system to make progress. */
  public void addGroup(String name, List<NodeId> servers, int core) {
    groups.put(name, new Group(servers, core));
  }

  /** Makes a group's name target these spares too. They do not count towards its core. */
  public void addSparesToGroup(String name, List<NodeId> spares) {
    if (!spares.isEmpty()) {
      sparesByGroup.put(name, spares);
    }
  }

  /** Like {@link #group}, but without idle spares and the servers that spares have replaced. */
  List<NodeId> membersOfGroup(String name) {
    return sparesByGroup.containsKey(name)
        ? group(name).stream().filter(members::contains).toList()
        : group(name);
  }

  /** Returns the server groups that the deployment declares, sorted by name. */
  Collection<Group> groups() {
    return groups.values();
  }

  /** Returns the nodes of a group in order; throws if there is no such group. */
  List<NodeId> group(String name) {
    Group group = groups.get(name);
    if (group == null && operator != null && containers.isGroup(NodeId.of(name))) {
      return containers.members(NodeId.of(name)).stream().<NodeId>map(Machine::id).toList();
    }
    if (group == null && !name.equals(Target.Group.CLIENTS)) {
      throw new IllegalArgumentException("there is no group " + name);
    }
    if (group == null) {
      return clients;
    }
    List<NodeId> spares = sparesByGroup.get(name);
    return spares == null
        ? group.nodes()
        : Stream.concat(group.nodes().stream(), spares.stream()).toList();
  }

  /** Returns whether a name is that of an infrastructure node, a container or a container group. */
  boolean isOrchestrated(NodeId name) {
    return infrastructure.contains(name) || containers.covers(name);
  }

  /** Returns whether any of these nodes is in a group with too few nodes up to make progress. */
  boolean isAnyGroupBelowCore(Collection<NodeId> nodes) {
    Set<NodeId> concerned = new HashSet<>(nodes);
    return Stream.concat(groups.values().stream(), Stream.of(new Group(clients, 1)))
        .filter(group -> group.nodes().stream().anyMatch(concerned::contains))
        .anyMatch(group -> countUp(group.nodes()) < group.core());
  }

  /** Returns all servers, members or not, in order. */
  public List<Machine<?>> servers() {
    return servers;
  }

  /** Returns the machine that executes admin commands; throws if the system supports none. */
  Machine<?> administrator() {
    if (administrator == null) {
      throw new IllegalArgumentException("the system accepts no admin commands");
    }
    return administrator;
  }

  /** Returns the servers that are currently voting members of the cluster, in order. */
  public List<NodeId> members() {
    return members;
  }

  /** Counts the members that are up and, if they lost their disk, have been added back. */
  long membersUp() {
    return countUp(members);
  }

  private long countUp(List<NodeId> some) {
    return some.stream()
        .filter(server -> get(server).isUp())
        .filter(server -> !needsRejoin(server))
        .count();
  }

  /** Returns whether a server lost its disk and cannot participate until a command adds it back. */
  boolean needsRejoin(NodeId server) {
    return administrator != null && wipedServers.contains(server);
  }

  void wiped(NodeId server) {
    wipedServers.add(server);
  }

  void commandStarted(Order order) {
    if (!(order instanceof Order.Transfer)) {
      unconfirmedChanges++;
    }
  }

  /**
   * Returns whether the voting members are known. While a membership change is in progress, or
   * after one was abandoned or rejected halfway, an observer cannot know whether a majority of the
   * old members, of the new members or of both is needed.
   */
  boolean isMembershipKnown() {
    return unconfirmedChanges == 0;
  }

  void commandSucceeded(Order order) {
    if (!(order instanceof Order.Transfer)) {
      unconfirmedChanges--;
    }
    switch (order) {
      case Order.Add add -> wipedServers.remove(add.server());
      case Order.Replace replace -> wipedServers.remove(replace.by());
      case Order.Members(List<NodeId> all) -> wipedServers.removeAll(all);
      case Order.Remove remove -> {}
      case Order.Transfer transfer -> {}
    }
  }

  /** Returns the quorum size, which is {@code initial} until the membership changes. */
  int core(int initial) {
    return membersSince == Long.MIN_VALUE ? initial : reportedCore;
  }

  /** Returns the servers that are up and are not members, in order. */
  List<NodeId> sparesUp() {
    Set<NodeId> voting = new HashSet<>(members);
    return serversUp().stream()
        .<NodeId>map(Machine::id)
        .filter(server -> !voting.contains(server))
        .toList();
  }

  /** Records a reported membership, unless a newer one is known. */
  void membershipReported(Membership membership) {
    if (membership.position() > membersSince) {
      membersSince = membership.position();
      reportedCore = membership.core();
      members = membership.members().stream().filter(this::isServer).sorted().toList();
    }
  }

  boolean hasGroups() {
    return !groups.isEmpty();
  }

  boolean isServer(NodeId node) {
    return serverNames.contains(node);
  }

  /** Returns the servers that are up, members or not, in order. */
  public List<Machine<?>> serversUp() {
    return servers.stream().filter(Machine::isUp).toList();
  }

  /** Returns all machines except containers, by name. */
  public Iterable<Machine<?>> all() {
    return machines.values();
  }

  /**
   * Returns the machine of this name.
   *
   * @throws IllegalArgumentException when there is none
   */
  public Machine<?> get(NodeId id) {
    Machine<?> machine = byName.get(id);
    if (machine == null) {
      throw new IllegalArgumentException("there is no node " + id);
    }
    return machine;
  }

  /** Makes the target {@code leader} skip these servers. */
  public void declareNonLeaders(Collection<NodeId> declared) {
    nonLeaders = new HashSet<>(declared);
  }

  /** Counts an election, and returns whether the node became the target {@code leader}. */
  boolean elected(NodeId node) {
    leaderships++;
    return !nonLeaders.contains(node) && lead(node);
  }

  /** Returns whether the appointed node became the target {@code leader}. */
  boolean appointed(NodeId node) {
    return lead(node);
  }

  void steppedDown(NodeId node) {
    if (node.equals(latestLeader)) {
      latestLeader = null;
    }
  }

  /** Unlike {@link #leader}, it is empty once the latest leader has stepped down or restarted. */
  public Optional<NodeId> currentLeader() {
    return Optional.ofNullable(latestLeader)
        .map(byName::get)
        .filter(machine -> machine.isUp() && machine.incarnation() == latestLeaderIncarnation)
        .map(Machine::id);
  }

  private boolean lead(NodeId node) {
    Machine<?> machine = byName.get(node);
    latestLeader = node;
    latestLeaderIncarnation = machine == null ? 0 : machine.incarnation();
    leaders.remove(node);
    return leaders.add(node);
  }

  boolean hasHadLeader() {
    return !leaders.isEmpty();
  }

  long leaderships() {
    return leaderships;
  }

  /** Returns the most recently elected leader that is up, or null if there is none. */
  public @Nullable Machine<?> leader() {
    for (int i = leaders.size() - 1; i >= 0; i--) {
      Machine<?> machine = byName.get(leaders.get(i));
      if (machine != null && machine.isUp()) {
        return machine;
      }
    }
    return null;
  }
}
