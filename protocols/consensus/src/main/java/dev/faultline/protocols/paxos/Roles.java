package dev.faultline.protocols.paxos;

import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The assignment of Paxos roles to servers (section 2.1); a server may play several.
 *
 * @param quorums the quorum system over the acceptors
 */
public record Roles(List<NodeId> proposers, QuorumSystem quorums, List<NodeId> learners) {
  public Roles {
    proposers = List.copyOf(proposers);
    learners = List.copyOf(learners);
  }

  /**
   * Assigns the roles as the configuration specifies.
   *
   * @throws IllegalArgumentException when the configuration does not fit the servers
   */
  public static Roles of(PaxosConfig config, List<NodeId> servers) {
    List<NodeId> proposers = serversInRole("proposers", config.proposers(), servers);
    List<NodeId> acceptors = serversInRole("acceptors", config.acceptors(), servers);
    List<NodeId> learners = serversInRole("learners", config.learners(), servers);
    return new Roles(proposers, config.quorum().over(acceptors), learners);
  }

  private static List<NodeId> serversInRole(String role, List<NodeId> named, List<NodeId> servers) {
    for (NodeId one : named) {
      if (!servers.contains(one)) {
        throw new IllegalArgumentException(role + " must be among " + servers + ", got " + one);
      }
      if (named.indexOf(one) != named.lastIndexOf(one)) {
        throw new IllegalArgumentException(role + " must be distinct, got " + one + " twice");
      }
    }
    return named.isEmpty() ? servers : named;
  }

  List<NodeId> acceptors() {
    return quorums.members().inOrder();
  }
}
