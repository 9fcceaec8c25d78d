package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Accepted;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** The acceptor role (Paxos Made Simple, section 2.2). */
record Acceptor(Context<?> context, PaxosRules rules, Storage storage, PaxosTransport wires) {

  void receive(NodeId proposer, ToAcceptor request) {
    AcceptorState state = storage.state(request.key());
    switch (request) {
      case Prepare prepare when rules.mayPromise(prepare.ballot(), state) ->
          promise(proposer, prepare, state);
      case Accept accept when rules.mayAccept(accept.ballot(), state) ->
          accept(proposer, accept, state);
      case Prepare prepare -> refuse(proposer, prepare, state);
      case Accept accept -> refuse(proposer, accept, state);
    }
  }

  /** Phase 1b: persists the promise, then responds. */
  private void promise(NodeId proposer, Prepare prepare, AcceptorState state) {
    String key = prepare.key();
    Ballot ballot = prepare.ballot();
    save(key, state, state.promising(ballot));
    Optional<Proposal> accepted = rules.tells(state);
    rules.whenDurable(
        storage,
        () -> {
          context.report(new Promised(key, ballot, accepted));
          wires.answer(proposer, prepare, new Promise(key, ballot, accepted));
        });
  }

  /** Phase 2b: persists the acceptance, then responds. */
  private void accept(NodeId proposer, Accept accept, AcceptorState state) {
    String key = accept.key();
    Proposal proposal = accept.proposal();
    save(key, state, rules.accept(state, proposal));
    rules.whenDurable(
        storage,
        () -> {
          context.report(new ProposalAccepted(key, proposal));
          wires.answer(proposer, accept, new Accepted(key, proposal));
        });
  }

  private void save(String key, AcceptorState state, AcceptorState newer) {
    if (!newer.equals(state)) {
      storage.save(key, newer);
    }
  }

  private void refuse(NodeId proposer, ToAcceptor request, AcceptorState state) {
    Ballot promised = state.promised().orElseThrow();
    wires.answer(proposer, request, new Refused(request.key(), request.ballot(), promised));
  }
}
