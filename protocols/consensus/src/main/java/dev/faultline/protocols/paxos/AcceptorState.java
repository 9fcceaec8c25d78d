package dev.faultline.protocols.paxos;

import java.util.Optional;

/**
 * An acceptor's persistent state for one key (Paxos Made Simple, section 2.2).
 *
 * @param promised the highest ballot that it has responded to; it rejects lower ones
 * @param accepted the proposal with the highest ballot that it has accepted
 */
public record AcceptorState(Optional<Ballot> promised, Optional<Proposal> accepted) {
  static final AcceptorState NEW = new AcceptorState(Optional.empty(), Optional.empty());

  AcceptorState promising(Ballot ballot) {
    return new AcceptorState(Optional.of(ballot), accepted);
  }

  AcceptorState accepting(Proposal proposal) {
    return new AcceptorState(Optional.of(proposal.ballot()), Optional.of(proposal));
  }
}
