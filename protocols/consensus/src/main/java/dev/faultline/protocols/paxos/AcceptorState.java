package dev.faultline.protocols.paxos;

import java.util.Optional;

/**
 * An acceptor's persistent state for one key (section 2.2): "the highest-numbered proposal that it
 * has ever accepted and the number of the highest-numbered prepare request to which it has
 * responded".
 *
 * @param promised the highest ballot that it has answered; it takes part in no lower one
 * @param accepted the proposal of the highest ballot that it has accepted
 */
public record AcceptorState(Optional<Ballot> promised, Optional<Proposal> accepted) {
  /** The initial state of a key. */
  static final AcceptorState NEW = new AcceptorState(Optional.empty(), Optional.empty());

  AcceptorState promising(Ballot ballot) {
    return new AcceptorState(Optional.of(ballot), accepted);
  }

  AcceptorState accepting(Proposal proposal) {
    return new AcceptorState(Optional.of(proposal.ballot()), Optional.of(proposal));
  }
}
