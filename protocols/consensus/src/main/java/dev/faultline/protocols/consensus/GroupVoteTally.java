package dev.faultline.protocols.consensus;

import dev.faultline.protocols.consensus.ConsensusMessage.MemberVote;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The votes of a group's members on one request. */
final class GroupVoteTally {
  private final NodeId proposer;
  private final Votes voted;
  private final List<MemberVote> votes = new ArrayList<>();
  private boolean refused;

  GroupVoteTally(NodeId proposer, Group group, ToAcceptor request) {
    this.proposer = proposer;
    voted = new Votes(group.quorums(), request.phase());
  }

  NodeId proposer() {
    return proposer;
  }

  void add(NodeId member, FromAcceptor vote) {
    if (voted.has(member)) {
      return;
    }
    votes.add(new MemberVote(member, vote));
    if (vote instanceof Refused) {
      refused = true;
    } else {
      voted.add(member);
    }
  }

  boolean isRefused() {
    return refused;
  }

  boolean isComplete() {
    return refused || voted.isQuorum();
  }

  List<MemberVote> votes() {
    return votes;
  }

  List<NodeId> voters() {
    return votes.stream().map(MemberVote::member).toList();
  }
}
