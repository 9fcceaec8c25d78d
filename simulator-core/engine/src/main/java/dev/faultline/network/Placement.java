package dev.faultline.network;

import dev.faultline.network.Domain.Extent;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns nodes to failure domains. At each level, a node without a declared location goes to the
 * first domain with the fewest nodes of its kind, where the kind is the first letter of the name.
 * Clients are in no rack unless a rack lists them.
 */
public final class Placement {
  public static final Placement NONE = new Placement(Domains.NONE, List.of(), List.of());

  private final Domains domains;
  private final Map<NodeId, Locality> localities = new HashMap<>();
  private final Map<String, List<NodeId>> servers = new HashMap<>();
  private final Map<String, List<NodeId>> clients = new HashMap<>();
  private final Locality ofFirstServer;

  /** A failure domain and all the nodes in it. */
  public record Site(String name, Extent extent, List<NodeId> servers, List<NodeId> clients) {
    public Site {
      servers = List.copyOf(servers);
      clients = List.copyOf(clients);
    }

    /** Returns the servers and then the clients in this domain. */
    public List<NodeId> nodes() {
      return Stream.concat(servers.stream(), clients.stream()).toList();
    }
  }

  public Placement(Domains domains, List<NodeId> servers, List<NodeId> clients) {
    this.domains = domains;
    if (!domains.isEmpty()) {
      servers.stream()
          .collect(
              Collectors.groupingBy(
                  node -> node.name().charAt(0), LinkedHashMap::new, Collectors.toList()))
          .values()
          .forEach(kind -> spread(kind, Extent.RACK, this.servers));
      spread(clients, Extent.ZONE, this.clients);
    }
    this.ofFirstServer = servers.stream().findFirst().map(localities::get).orElse(Locality.NOWHERE);
  }

  private void spread(List<NodeId> kind, Extent narrowest, Map<String, List<NodeId>> members) {
    Map<String, Integer> counts = new HashMap<>();
    for (NodeId node : kind) {
      domains
          .path(domains.declaredDomain(node))
          .forEach(name -> counts.merge(name, 1, Integer::sum));
    }
    for (NodeId node : kind) {
      List<String> path = domains.path(descend(domains.declaredDomain(node), narrowest, counts));
      path.forEach(name -> members.computeIfAbsent(name, first -> new ArrayList<>()).add(node));
      localities.put(
          node,
          new Locality(
              name(path, Extent.REGION), name(path, Extent.ZONE), name(path, Extent.RACK)));
    }
  }

  /** Picks a node's domain by descending from {@code from} to the emptiest child at each level. */
  private String descend(String from, Extent narrowest, Map<String, Integer> counts) {
    List<String> parts = domains.parts(from);
    if (parts.isEmpty() || domains.extent(parts.getFirst()).compareTo(narrowest) > 0) {
      return from;
    }
    String emptiest =
        Collections.min(parts, Comparator.comparingInt(part -> counts.getOrDefault(part, 0)));
    counts.merge(emptiest, 1, Integer::sum);
    return descend(emptiest, narrowest, counts);
  }

  private String name(List<String> path, Extent extent) {
    return path.stream().filter(name -> domains.extent(name) == extent).findFirst().orElse("");
  }

  /**
   * Returns a node's region, zone and rack. A session has the location of its client, and the
   * administrator node has that of the first server.
   */
  public Locality locality(NodeId node) {
    Locality own = localities.get(node);
    return own != null ? own : localities.getOrDefault(node.machine(), ofFirstServer);
  }

  /** Returns all regions, then zones, then racks. */
  public List<Site> sites() {
    return domains.extents().stream()
        .flatMap(extent -> domains.of(extent).stream())
        .map(Domain::name)
        .map(name ->
            new Site(
                name,
                domains.extent(name),
                servers.getOrDefault(name, List.of()),
                clients.getOrDefault(name, List.of())))
        .toList();
  }
}
