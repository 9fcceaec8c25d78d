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
 * Leads a group for those who ask it to: it collects the members' votes and passes decisions on.
 * Any member may do so at any time, also two at once, because a leader decides nothing: it counts
 * votes that are on the disks of those who gave them. What it knows is lost with it.
 */
final class GroupLeader {
  private final Context<ConsensusMessage> context;
  private final Group group;
  private final Map<String, Map<ToAcceptor, Tally>> tallies = new HashMap<>();
  private NodeId leader;

  GroupLeader(Context<ConsensusMessage> context, Group group) {
    this.context = context;
    this.group = group;
    leader = group.members().getFirst();
  }

  /** Whom this member takes for the leader. */
  NodeId leader() {
    return leader;
  }

  void follow(NodeId member) {
    leader = member;
  }

  /** Calls the others to vote; the leader's own vote is up to the caller. */
  void ask(NodeId proposer, AskGroup message) {
    lead(message);
    ToAcceptor request = message.content();
    tallies
        .computeIfAbsent(request.key(), key -> new HashMap<>())
        .put(request, new Tally(proposer, group, request));
    toOthers(new CallVote(proposer, request));
  }

  /** Counts a vote; the group has voted when enough members have, and when one refuses. */
  void count(NodeId member, ToAcceptor request, FromAcceptor vote) {
    Map<ToAcceptor, Tally> ofKey = tallies.getOrDefault(request.key(), Map.of());
    Tally tally = ofKey.get(request);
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

  /** Tells the others what is decided; nobody has to vote on it any more. */
  void tell(NodeId proposer, TellGroup message) {
    lead(message);
    tallies.remove(message.content().key());
    toOthers(new Tell(message.content()));
    context.send(proposer, new GroupTold(message.content()));
  }

  private void lead(ToGroup message) {
    if (!leader.equals(context.self())) {
      leader = context.self();
      message.silent().ifPresent(silent -> context.report(new TookOver(group.number(), silent)));
    }
  }

  private void toOthers(ConsensusMessage message) {
    for (NodeId member : group.members()) {
      if (!member.equals(context.self())) {
        context.send(member, message);
      }
    }
  }
}
