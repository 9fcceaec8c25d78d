package dev.faultline.protocols.consensus;

import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The partition of all servers into groups.
 *
 * @param groups disjoint groups that cover all servers
 * @param quorums the overall quorum system, across groups
 */
public record Groups(List<Group> groups, QuorumSystem quorums) {
  public Groups {
    groups = List.copyOf(groups);
  }

  /**
   * Creates the groups that a hierarchical quorum setting lists; each votes by majority. Any other
   * quorum setting yields one group of all servers.
   *
   * @throws IllegalArgumentException if the setting does not fit the servers
   */
  public static Groups of(Quorum quorum, List<NodeId> servers) {
    QuorumSystem all = quorum.over(servers);
    if (!(quorum instanceof Quorum.Groups(List<List<NodeId>> named))) {
      return new Groups(List.of(new Group(1, all)), all);
    }
    List<Group> groups = new ArrayList<>();
    for (List<NodeId> members : named) {
      groups.add(new Group(groups.size() + 1, new Quorum.Majority().over(members)));
    }
    return new Groups(groups, all);
  }

  Group of(NodeId server) {
    return groups.stream()
        .filter(group -> group.members().contains(server))
        .findFirst()
        .orElseThrow();
  }

  /** Returns all servers, ordered by group. */
  public List<NodeId> servers() {
    return groups.stream().flatMap(group -> group.members().stream()).toList();
  }

  public int largest() {
    return groups.stream().mapToInt(group -> group.members().size()).max().orElseThrow();
  }
}
