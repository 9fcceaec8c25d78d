package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.AskReadSlot;
import dev.faultline.protocols.multipaxos.MultiPaxosMessage.ClientRequest;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.FollowerReads;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Connects {@link FollowerReads} to a Multi-Paxos server (Ongaro's dissertation, section 6.4). */
record MultiPaxosFollowerReadAdapter(
    Context<MultiPaxosMessage> context,
    MultiPaxosRules rules,
    Storage storage,
    ServerState state,
    Configurations configurations,
    ClientResponder<MultiPaxosMessage> responder)
    implements FollowerReads.Host<Ballot, ClientRequest> {

  @Override
  public boolean isMember() {
    return members().contains(state.member());
  }

  @Override
  public Optional<Member> leader() {
    return members().stream().filter(member -> follows(member.server())).findFirst();
  }

  private List<Member> members() {
    return configurations.membersFrom(executed() + 1);
  }

  @Override
  public Ballot term() {
    return state.ballot();
  }

  @Override
  public boolean follows(NodeId server) {
    return state.follows(state.ballot()) && state.leader().equals(Optional.of(server));
  }

  @Override
  public void ask(Member leader, Ballot ballot, long number) {
    context.send(leader.server(), new AskReadSlot(ballot, number));
  }

  @Override
  public boolean mayAnswer(long slot) {
    return rules.mayAnswerRead(slot, executed());
  }

  @Override
  public long executed() {
    return storage.slots().chosen();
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
