package dev.faultline.trace;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An election in one of a system's groups, such as a shard's replicas. Its start counts as a
 * suspicion of that group's last leader; a {@link Candidacy} refers to the whole system's leader.
 *
 * @param members identifies the group
 * @param won whether the reporting node became the leader, rather than started an election
 */
public record GroupElection(List<NodeId> members, boolean won) implements SilentFact {
  public GroupElection {
    members = List.copyOf(members);
  }

  /** Translates a fact of a group's embedded log; empty unless it is about an election. */
  public static Optional<GroupElection> of(List<NodeId> members, Fact fact) {
    return fact instanceof Leadership || fact instanceof Candidacy
        ? Optional.of(new GroupElection(members, fact instanceof Leadership))
        : Optional.empty();
  }
}
