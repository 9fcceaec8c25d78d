package dev.faultline.protocols.quorum;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Generates quorum configurations of every kind for a list of servers, for campaigns. */
final class QuorumConfigGenerator {
  private static final int MAX_GROUP_SIZE = 3;

  private final List<NodeId> servers;
  private final List<Quorum> all = new ArrayList<>();

  private QuorumConfigGenerator(List<NodeId> servers) {
    this.servers = servers;
  }

  static List<Quorum> of(List<NodeId> servers) {
    QuorumConfigGenerator variants = new QuorumConfigGenerator(servers);
    variants.all.add(new Quorum.Majority());
    variants.all.add(new Quorum.Unanimous());
    variants.addFlexible();
    variants.addGrids();
    variants.addWeighted();
    variants.addGroups();
    return List.copyOf(variants.all);
  }

  /** Adds every flexible quorum whose two phases overlap in exactly one server. */
  private void addFlexible() {
    for (int prepare = 1; prepare <= servers.size(); prepare++) {
      all.add(new Quorum.Flexible(prepare, servers.size() + 1 - prepare));
    }
  }

  private void addGrids() {
    for (int rows = 1; rows <= servers.size(); rows++) {
      if (servers.size() % rows == 0) {
        all.add(new Quorum.Grid(rows, servers.size() / rows));
      }
    }
  }

  private void addWeighted() {
    if (servers.size() > 1) {
      SortedMap<NodeId, Integer> weights = new TreeMap<>();
      servers.forEach(server -> weights.put(server, 1));
      weights.put(servers.getFirst(), 2);
      weights.put(servers.getLast(), 0);
      all.add(new Quorum.Weighted(weights));
    }
  }

  private void addGroups() {
    for (int size = 1; size <= MAX_GROUP_SIZE; size++) {
      List<List<NodeId>> groups = new ArrayList<>();
      for (int from = 0; from < servers.size(); from += size) {
        groups.add(servers.subList(from, Math.min(servers.size(), from + size)));
      }
      all.add(new Quorum.Groups(groups));
    }
  }
}
