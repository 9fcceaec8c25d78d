package dev.faultline.protocols.consensus;

import dev.faultline.node.Context;
import dev.faultline.protocols.consensus.ConsensusFact.GroupAccepted;
import dev.faultline.protocols.consensus.ConsensusFact.GroupPromised;
import dev.faultline.protocols.consensus.ConsensusFact.TookOver;
import dev.faultline.protocols.consensus.ConsensusMessage.AskGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.CallVote;
import dev.faultline.protocols.consensus.ConsensusMessage.GroupTold;
import dev.faultline.protocols.consensus.ConsensusMessage.GroupVote;
import dev.faultline.protocols.consensus.ConsensusMessage.Tell;
import dev.faultline.protocols.consensus.ConsensusMessage.TellGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.ToGroup;
import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The leader of an acceptor group: it collects the members' votes and forwards decisions to them.
 * Any member may lead at any time, even two at once, because a leader only counts votes that are
 * already durable. Its state is volatile.
 */
final class AcceptorGroupLeader {
  private final Context<ConsensusMessage> context;
  private final Group group;
  private final Map<String, Map<ToAcceptor, GroupVoteTally>> tallies = new HashMap<>();
  private NodeId leader;

  AcceptorGroupLeader(Context<ConsensusMessage> context, Group group) {
    this.context = context;
    this.group = group;
    leader = group.members().getFirst();
  }

  /** Returns the presumed leader of this member's group. */
  NodeId leader() {
    return leader;
  }

  void follow(NodeId member) {
    leader = member;
  }

  /** Asks the other members to vote. The caller casts the leader's own vote. */
  void ask(NodeId proposer, AskGroup message) {
    lead(message);
    ToAcceptor request = message.content();
    tallies
        .computeIfAbsent(request.key(), key -> new HashMap<>())
        .put(request, new GroupVoteTally(proposer, group, request));
    broadcast(new CallVote(proposer, request));
  }

  /** Counts a vote, and replies to the proposer once a quorum has voted or a member refuses. */
  void count(NodeId member, ToAcceptor request, FromAcceptor vote) {
    Map<ToAcceptor, GroupVoteTally> ofKey = tallies.getOrDefault(request.key(), Map.of());
    GroupVoteTally tally = ofKey.get(request);
    if (tally == null) {
      return;
    }
    tally.add(member, vote);
    if (tally.isComplete()) {
      ofKey.remove(request);
      if (!tally.isRefused()) {
        context.report(groupVoted(request, tally.voters()));
      }
      context.send(tally.proposer(), new GroupVote(request, tally.votes()));
    }
  }

  private Fact groupVoted(ToAcceptor request, List<NodeId> voters) {
    return switch (request) {
      case Prepare prepare ->
          new GroupPromised(group.number(), prepare.key(), prepare.ballot(), voters);
      case Accept accept ->
          new GroupAccepted(group.number(), accept.key(), accept.proposal(), voters);
    };
  }

  /** Forwards a decision to the other members, and stops counting votes for the decided key. */
  void tell(NodeId proposer, TellGroup message) {
    lead(message);
    tallies.remove(message.content().key());
    broadcast(new Tell(message.content()));
    context.send(proposer, new GroupTold(message.content()));
  }

  private void lead(ToGroup message) {
    if (!leader.equals(context.self())) {
      leader = context.self();
      message.silent().ifPresent(silent -> context.report(new TookOver(group.number(), silent)));
    }
  }

  private void broadcast(ConsensusMessage message) {
    for (NodeId member : group.members()) {
      if (!member.equals(context.self())) {
        context.send(member, message);
      }
    }
  }
}
