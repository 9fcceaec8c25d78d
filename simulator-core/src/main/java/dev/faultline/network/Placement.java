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
import org.apiguardian.api.API;

/**
 * Where each node of a run stands. Level by level, one that nobody placed goes to the domain that
 * has the fewest of its kind, the first of equals; nodes are of a kind when their names begin with
 * the same letter. Clients stand in no rack unless one names them.
 */
@API(status = API.Status.STABLE)
public final class Placement {
  public static final Placement NONE = new Placement(Domains.NONE, List.of(), List.of());

  private final Domains domains;
  private final Map<NodeId, Locality> localities = new HashMap<>();
  private final Map<String, List<NodeId>> servers = new HashMap<>();
  private final Map<String, List<NodeId>> clients = new HashMap<>();
  private final Locality ofFirstServer;

  /** A domain and all who stand in it. */
  public record Site(String name, Extent extent, List<NodeId> servers, List<NodeId> clients) {
    public Site {
      servers = List.copyOf(servers);
      clients = List.copyOf(clients);
    }

    /** Servers and clients. */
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
      domains.path(domains.home(node)).forEach(name -> counts.merge(name, 1, Integer::sum));
    }
    for (NodeId node : kind) {
      List<String> path = domains.path(descend(domains.home(node), narrowest, counts));
      path.forEach(name -> members.computeIfAbsent(name, first -> new ArrayList<>()).add(node));
      localities.put(
          node,
          new Locality(
              name(path, Extent.REGION), name(path, Extent.ZONE), name(path, Extent.RACK)));
    }
  }

  /** Takes one more node from a domain down into its emptiest parts. */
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

  /** Where a node stands: a session with its client, the administrator beside the first server. */
  public Locality locality(NodeId node) {
    Locality own = localities.get(node);
    return own != null ? own : localities.getOrDefault(node.machine(), ofFirstServer);
  }

  /** All regions, then zones, then racks. */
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
