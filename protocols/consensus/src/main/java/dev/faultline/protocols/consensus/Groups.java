package dev.faultline.protocols.consensus;

import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * All servers, group by group.
 *
 * @param groups each server is in one
 * @param quorums which servers decide, whatever group they are in
 */
public record Groups(List<Group> groups, QuorumSystem quorums) {
  public Groups {
    groups = List.copyOf(groups);
  }

  /**
   * The groups that a quorum system names, in each of which a majority speaks for it. Any other
   * quorum system makes one group of all servers.
   *
   * @throws IllegalArgumentException when the quorum system does not fit the servers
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

  /** The group of a server. */
  Group of(NodeId server) {
    return groups.stream()
        .filter(group -> group.members().contains(server))
        .findFirst()
        .orElseThrow();
  }

  /** All servers, in the order of the groups. */
  public List<NodeId> servers() {
    return groups.stream().flatMap(group -> group.members().stream()).toList();
  }

  /** How many members the largest group has. */
  public int largest() {
    return groups.stream().mapToInt(group -> group.members().size()).max().orElseThrow();
  }
}
