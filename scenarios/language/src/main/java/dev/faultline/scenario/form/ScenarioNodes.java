package dev.faultline.scenario.form;

import dev.faultline.fault.Target;
import dev.faultline.network.Domains;
import dev.faultline.network.Placement;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.WordListFormatter;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes that a scenario can name.
 *
 * @param groups the system's server groups, then the servers of each region, zone and rack
 * @param sites the regions, zones and racks
 * @param familyNames the further names of the system's family
 * @param tierNames the servers of each tier by all its names, which apply where nothing else has
 *     them
 * @param clientsFailOver whether the clients leave a site that a partition cuts off, as users move
 *     to the ingress proxies of other zones
 */
public record ScenarioNodes(
    List<NodeId> servers,
    List<NodeId> clients,
    SequencedMap<String, List<NodeId>> groups,
    List<Placement.Site> sites,
    ExtraNodeNames familyNames,
    Map<String, List<NodeId>> tierNames,
    boolean clientsFailOver) {
  public ScenarioNodes {
    tierNames = Collections.unmodifiableMap(new LinkedHashMap<>(tierNames));
    servers = List.copyOf(servers);
    clients = List.copyOf(clients);
    sites = List.copyOf(sites);
    groups = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(groups));
  }

  public ScenarioNodes(
      List<NodeId> servers, List<NodeId> clients, SequencedMap<String, List<NodeId>> groups) {
    this(servers, clients, groups, List.of(), ExtraNodeNames.NONE, Map.of(), false);
  }

  public ScenarioNodes(List<NodeId> servers, List<NodeId> clients) {
    this(servers, clients, new LinkedHashMap<>());
  }

  /** Returns a copy whose nodes are placed in these failure domains. */
  public ScenarioNodes in(Domains domains) {
    List<Placement.Site> placed = new Placement(domains, servers, clients).sites();
    SequencedMap<String, List<NodeId>> all = new LinkedHashMap<>(groups);
    placed.stream()
        .filter(site -> !site.servers().isEmpty())
        .forEach(site -> all.put(site.name(), site.servers()));
    return new ScenarioNodes(
        servers, clients, all, placed, familyNames, tierNames, clientsFailOver);
  }

  /** Returns a copy that also has the names that a family adds. */
  public ScenarioNodes with(ExtraNodeNames names) {
    return new ScenarioNodes(servers, clients, groups, sites, names, tierNames, clientsFailOver);
  }

  /** Returns a copy that has these names of tiers. */
  public ScenarioNodes withTiers(Map<String, List<NodeId>> names) {
    return new ScenarioNodes(servers, clients, groups, sites, familyNames, names, clientsFailOver);
  }

  public ScenarioNodes withClientFailover(boolean isEnabled) {
    return new ScenarioNodes(servers, clients, groups, sites, familyNames, tierNames, isEnabled);
  }

  /** Returns a copy in which the name of a site with servers stands for these alone. */
  public ScenarioNodes withoutClientsOfSites() {
    List<Placement.Site> rest = sites.stream().filter(site -> site.servers().isEmpty()).toList();
    return new ScenarioNodes(
        servers, clients, groups, rest, familyNames, tierNames, clientsFailOver);
  }

  /**
   * Returns the servers of the tier that a word names, unless a group or site has that name.
   *
   * @throws InputException if the tier has no servers
   */
  public Optional<List<NodeId>> tier(Value word) {
    String name = word.tree() instanceof Tree.Scalar scalar ? scalar.text() : "";
    List<NodeId> nodes = tierNames.get(name);
    if (nodes == null
        || groups.containsKey(name)
        || familyNames.isGroup(name)
        || sites.stream().anyMatch(site -> site.name().equals(name))) {
      return Optional.empty();
    }
    if (nodes.isEmpty()) {
      throw word.error("there is no server in " + name + "; set system.nodes." + name);
    }
    return Optional.of(nodes);
  }

  /** Returns the names of the tiers that have servers, unless a group has the name. */
  public List<String> tierTargets() {
    return tierNames.entrySet().stream()
        .filter(tier -> !tier.getValue().isEmpty() && !groups.containsKey(tier.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the error for a word that names no nodes, with the nearest of the known words. */
  public InputException unknownName(Value word, String what, Collection<String> known) {
    String servers = Tier.SERVERS.name();
    // Scenarios count the servers under system.nodes, so users try that word as a target.
    return word.tree() instanceof Tree.Scalar scalar
            && scalar.text().equals("nodes")
            && known.contains(servers)
        ? word.error("expected " + what + ", got 'nodes'; did you mean '" + servers + "'?")
        : word.unknownWord(what, known);
  }

  /** Returns the server groups, the sites including their clients, and {@code clients} if any. */
  public SequencedMap<String, List<NodeId>> groupsAndClients() {
    SequencedMap<String, List<NodeId>> all = new LinkedHashMap<>(groups);
    if (!clients.isEmpty()) {
      sites.stream()
          .filter(site -> !site.clients().isEmpty())
          .forEach(site -> all.put(site.name(), site.nodes()));
      all.put(Target.Group.CLIENTS, clients);
    }
    return all;
  }

  /** Returns node ids that consist of a letter and a number: {@code n1}, {@code n2}, … */
  public static List<NodeId> numbered(String letter, int count) {
    return numbered(letter, 1, count);
  }

  public static List<NodeId> numbered(String letter, int first, int count) {
    return IntStream.range(first, first + count).mapToObj(i -> NodeId.of(letter + i)).toList();
  }

  public static String letter(NodeId node) {
    return node.name().substring(0, 1);
  }

  /** Groups nodes by their first letter, preserving their order. */
  public static List<List<NodeId>> tiers(List<NodeId> nodes) {
    return List.copyOf(
        nodes.stream()
            .collect(
                Collectors.groupingBy(
                    ScenarioNodes::letter, LinkedHashMap::new, Collectors.toUnmodifiableList()))
            .values());
  }

  /** Describes nodes for messages: {@code "n1 to n5 or c1 to c8"}, {@code "n1"}. */
  public static String span(List<NodeId> first, List<NodeId> second) {
    return WordListFormatter.either(
        Stream.of(first, second)
            .flatMap(nodes -> tiers(nodes).stream())
            .map(ScenarioNodes::span)
            .toList());
  }

  private static String span(List<NodeId> nodes) {
    return nodes.size() == 1
        ? nodes.getFirst().name()
        : nodes.getFirst() + " to " + nodes.getLast();
  }
}
