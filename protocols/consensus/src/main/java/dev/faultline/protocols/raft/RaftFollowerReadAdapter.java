package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftMessage.AskReadIndex;
import dev.faultline.protocols.raft.RaftMessage.ClientRequest;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Connects {@link FollowerReads} to a Raft server (dissertation, section 6.4, end). */
record RaftFollowerReadAdapter(
    Context<RaftMessage> context,
    ClusterMembership cluster,
    RaftRules rules,
    ServerState state,
    ClientResponder<RaftMessage> responder)
    implements FollowerReads.Host<Long, ClientRequest> {

  @Override
  public boolean isMember() {
    return cluster.isMember();
  }

  @Override
  public Optional<Member> leader() {
    return state.leader().flatMap(leader -> cluster.configuration().member(leader));
  }

  @Override
  public Long term() {
    return state.term();
  }

  @Override
  public boolean follows(NodeId server) {
    return state.follows(server);
  }

  @Override
  public void ask(Member leader, Long term, long number) {
    context.send(leader.server(), new AskReadIndex(term, leader.disk(), number));
  }

  @Override
  public long executed() {
    return state.commitIndex();
  }

  @Override
  public boolean mayAnswer(long index) {
    return rules.mayAnswerRead(index, executed());
  }

  @Override
  public void answer(ClientRequest read) {
    responder.read(read.session(), read.sequence(), read.operation());
  }

  @Override
  public void refuse(ClientRequest read) {
    responder.refuse(read.session(), read.sequence());
  }
}
