package dev.faultline.protocols.consensus;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.consensus.ConsensusMessage.AskGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.CallVote;
import dev.faultline.protocols.consensus.ConsensusMessage.GroupTold;
import dev.faultline.protocols.consensus.ConsensusMessage.GroupVote;
import dev.faultline.protocols.consensus.ConsensusMessage.MemberVote;
import dev.faultline.protocols.consensus.ConsensusMessage.Tell;
import dev.faultline.protocols.consensus.ConsensusMessage.TellGroup;
import dev.faultline.protocols.consensus.ConsensusMessage.Vote;
import dev.faultline.protocols.consensus.ConsensusMessage.WithClient;
import dev.faultline.protocols.paxos.PaxosMessage.Answer;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.paxos.PaxosMessage.FromAcceptor;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.paxos.Roles;
import dev.faultline.protocols.paxos.Synod;
import dev.faultline.protocols.paxos.Wires;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A server that votes inside its group, leads its group when it is asked to, and proposes for
 * clients.
 *
 * <p><b>Message flow.</b> The server that a client asks begins a ballot. It asks each group through
 * the group's presumed leader ({@link AskGroup}). The leader calls its members to vote ({@link
 * CallVote}); each writes its vote to its disk before it answers ({@link Vote}). When more than
 * half of a group have voted, the leader forwards their votes ({@link GroupVote}). When more than
 * half of the groups have, the ballot has its promises, and a second vote of the same kind accepts
 * a value. Then it is decided, and group leaders pass it on ({@link TellGroup}, {@link Tell}).
 *
 * <p><b>Safety.</b> Each vote is a promise or an acceptance of Paxos. Majorities in majorities of
 * groups intersect: two majorities of groups have a group in common, and two majorities of that
 * group a member (Kumar 1991). So this is Paxos over another quorum system, and what a proposer
 * counts is still the votes of members. Leading a group is a service that gathers and forwards; it
 * takes no decision, its state is soft, and it does not matter who does it or how many do.
 *
 * <p><b>Liveness.</b> A leader that crashes loses the votes it has gathered, but they are on the
 * members' disks. The proposer tries the next member of a group that does not respond, which calls
 * for the same votes, and members answer again as before. What is decided reaches a group in the
 * same way. A member that misses it anyway learns it when a client asks it.
 */
public final class ConsensusNode implements Node<ConsensusMessage> {
  private final Context<ConsensusMessage> context;
  private final Groups groups;
  private final Synod synod;
  private final AcceptorGroupLeader leader;
  private final List<AcceptorGroupChannel> channels;

  /** For each request that this member has yet to answer, the group leader that sent it. */
  private final Map<ToAcceptor, NodeId> voteRequesters = new HashMap<>();

  public ConsensusNode(
      Context<ConsensusMessage> context, Groups groups, ConsensusConfig config, PaxosRules rules) {
    this.context = context;
    this.groups = groups;
    List<NodeId> servers = groups.servers();
    Roles roles = new Roles(servers, groups.quorums(), servers);
    synod = new Synod(context, roles, config.pace(), rules, new GroupTransport());
    leader = new AcceptorGroupLeader(context, groups.of(context.self()));
    channels =
        groups.groups().stream()
            .map(group -> new AcceptorGroupChannel(context, group, config.groupPatience()))
            .toList();
  }

  @Override
  public void start() {
    synod.start();
  }

  @Override
  public void receive(NodeId from, ConsensusMessage message) {
    if (synod.isHalted()) {
      return;
    }
    switch (message) {
      case AskGroup ask -> {
        leader.ask(from, ask);
        vote(context.self(), from, ask.content());
      }
      case CallVote call -> {
        leader.follow(from);
        vote(from, call.proposer(), call.request());
      }
      case Vote vote -> leader.count(from, vote.request(), vote.vote());
      case GroupVote votes -> receive(from, votes);
      case TellGroup tell -> {
        leader.tell(from, tell);
        learn(tell.content());
      }
      case Tell tell -> {
        leader.follow(from);
        learn(tell.decided());
      }
      case GroupTold told -> channelTo(from).answered(from, told.decided());
      case WithClient outside -> synod.receive(from, outside.message());
    }
  }

  /**
   * Casts this member's vote. The reply goes to the group leader that asked last, since the
   * proposer has given up on earlier ones.
   */
  private void vote(NodeId caller, NodeId proposer, ToAcceptor request) {
    voteRequesters.put(request, caller);
    synod.receive(proposer, request);
  }

  private void receive(NodeId groupLeader, GroupVote votes) {
    channelTo(groupLeader).answered(groupLeader, votes.request());
    for (MemberVote one : votes.votes()) {
      synod.receive(one.member(), one.vote());
    }
  }

  private void learn(Decided decided) {
    channels.forEach(channel -> channel.cancelVote(decided.key()));
    synod.receive(context.self(), decided);
  }

  private AcceptorGroupChannel channelTo(NodeId server) {
    return channels.get(groups.of(server).number() - 1);
  }

  @Override
  public ConsensusView view() {
    return new ConsensusView(groups.of(context.self()).number(), leader.leader(), synod.view());
  }

  /** A transport that routes all messages between Paxos roles through the group leaders. */
  private final class GroupTransport implements Wires {
    @Override
    public void ask(ToAcceptor request) {
      channels.forEach(channel -> channel.send(new AskGroup(request, Optional.empty())));
    }

    /**
     * Does nothing: each {@link AcceptorGroupChannel} has already failed over to another member.
     */
    @Override
    public void silent(String key) {}

    @Override
    public void answer(NodeId proposer, ToAcceptor request, FromAcceptor vote) {
      NodeId caller = voteRequesters.remove(request);
      if (caller == null) {
        return;
      }
      if (caller.equals(context.self())) {
        leader.count(caller, request, vote);
      } else {
        context.send(caller, new Vote(request, vote));
      }
    }

    @Override
    public void chosen(String key, Proposal proposal) {
      context.report(new ConsensusFact.Decided(key, proposal));
      Decided decided = new Decided(key, proposal);
      channels.forEach(channel -> channel.send(new TellGroup(decided, Optional.empty())));
    }

    @Override
    public void answer(NodeId client, Answer answer) {
      context.send(client, new WithClient(answer));
    }
  }
}
