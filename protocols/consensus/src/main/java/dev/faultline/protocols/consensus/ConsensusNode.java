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
import dev.faultline.protocols.paxos.PaxosTransport;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.paxos.Roles;
import dev.faultline.protocols.paxos.Synod;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A server of the protocol {@code consensus}: an acceptor in one group, the group's leader on
 * demand, and a proposer for clients.
 *
 * <p><b>Message flow.</b> The server that receives a client request starts a ballot and sends
 * {@link AskGroup} to each group's presumed leader. The leader sends {@link CallVote} to its
 * members, which persist their votes and reply with {@link Vote}. Once a majority of the group has
 * voted, the leader forwards the votes in a {@link GroupVote}. Votes from a majority of groups
 * complete phase 1, and phase 2 repeats the exchange to choose a value. The decision then reaches
 * the members through their leaders ({@link TellGroup}, {@link Tell}).
 *
 * <p><b>Safety.</b> This is Paxos with hierarchical quorums (Kumar 1991): any two majorities of
 * groups share a group, and any two majorities of that group share a member. A proposer still
 * counts the promises and acceptances of single members. A group leader only relays them, so it
 * does not matter which member leads, or how many do.
 *
 * <p><b>Liveness.</b> A group leader that crashes loses only its tally; the votes are on the
 * members' disks. The proposer fails over to the next member, which collects the same votes again.
 * Decisions fail over in the same way. A member that still misses a decision learns it when a
 * client asks for that key.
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
    synod =
        new Synod(
            context,
            roles,
            config.pace(),
            rules,
            new GroupTransport(),
            config.compactEvery().orElse(0));
    leader = new AcceptorGroupLeader(context, groups.of(context.self()));
    channels =
        groups.groups().stream()
            .map(group -> new AcceptorGroupChannel(context, group, config.groupTimeout()))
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
   * Casts this member's vote. The vote goes to the group leader that asked last, because the
   * proposer has failed over from earlier ones.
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
  private final class GroupTransport implements PaxosTransport {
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
