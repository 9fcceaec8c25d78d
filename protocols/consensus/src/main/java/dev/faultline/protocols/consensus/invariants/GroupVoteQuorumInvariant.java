package dev.faultline.protocols.consensus.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.ConsensusFact.GroupAccepted;
import dev.faultline.protocols.consensus.ConsensusFact.GroupPromised;
import dev.faultline.protocols.consensus.Group;
import dev.faultline.protocols.consensus.Groups;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that each vote of a group is backed by earlier votes from a quorum of its members. */
public final class GroupVoteQuorumInvariant extends ConsensusInvariant {
  private final Groups groups;
  private final Set<Promise> promises = new HashSet<>();
  private final Set<Acceptance> acceptances = new HashSet<>();

  private record Promise(NodeId member, String key, Ballot ballot) {}

  private record Acceptance(NodeId member, String key, Proposal proposal) {}

  public GroupVoteQuorumInvariant(String protocol, Groups groups) {
    super(
        protocol + "/votes-behind-group",
        "A group's vote represents its members. If too few of them voted, a decision could"
            + " rest on servers that never agreed to it.",
        (fact, node) -> voteOf(fact),
        List.of(Promised.class, ProposalAccepted.class, GroupPromised.class, GroupAccepted.class));
    this.groups = groups;
  }

  private static @Nullable FactAssertion voteOf(Fact fact) {
    return switch (fact) {
      case Promised(String key, Ballot ballot, var told) -> vote(key, ballot, "promised");
      case GroupPromised(int group, String key, Ballot ballot, var voters) ->
          vote(key, ballot, "promised");
      case ProposalAccepted(String key, Proposal proposal) ->
          vote(key, proposal.ballot(), "accepted");
      case GroupAccepted(int group, String key, Proposal proposal, var voters) ->
          vote(key, proposal.ballot(), "accepted");
      default -> null;
    };
  }

  private static FactAssertion vote(String key, Ballot ballot, String value) {
    return new FactAssertion("ballot " + ballot + " of " + key, value);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof Promised(String key, Ballot ballot, var told)) {
      promises.add(new Promise(node, key, ballot));
    } else if (fact instanceof ProposalAccepted(String key, Proposal proposal)) {
      acceptances.add(new Acceptance(node, key, proposal));
    } else if (fact instanceof GroupPromised(int number, String key, Ballot ballot, var voters)) {
      List<NodeId> backers =
          voters.stream()
              .filter(voter -> promises.contains(new Promise(voter, key, ballot)))
              .toList();
      check(number, Phase.PREPARE, backers, node, verdicts);
    } else if (fact instanceof GroupAccepted(int number, String key, Proposal value, var voters)) {
      List<NodeId> backers =
          voters.stream()
              .filter(voter -> acceptances.contains(new Acceptance(voter, key, value)))
              .toList();
      check(number, Phase.ACCEPT, backers, node, verdicts);
    }
  }

  private void check(
      int number, Phase phase, List<NodeId> backers, NodeId leader, Verdicts verdicts) {
    Group group = groups.groups().get(number - 1);
    QuorumSystem quorums = group.quorums();
    if (!quorums.isQuorum(phase, quorums.members().bits(backers))) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s answered for group %d without a quorum of it, with votes only from %s",
              leader, number, backers));
    }
  }
}
