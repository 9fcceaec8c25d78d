package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.AcceptorState;
import dev.faultline.protocols.paxos.PaxosRules;
import java.util.Optional;

/**
 * P01: an acceptor forgets its promises and acceptances in a restart (Lamport 2001, section 2.5).
 */
final class ForgetsPromises extends PaxosRules {
  @Override
  protected AcceptorState recover(AcceptorState stored) {
    return new AcceptorState(Optional.empty(), Optional.empty());
  }
}
