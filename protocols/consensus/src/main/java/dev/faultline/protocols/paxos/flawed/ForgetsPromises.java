package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.AcceptorState;
import dev.faultline.protocols.paxos.PaxosRules;
import java.util.Optional;

/**
 * P01: an acceptor that restarts has forgotten what it promised and accepted (Lamport 2001, section
 * 2.5, says why it must not).
 */
final class ForgetsPromises extends PaxosRules {
  @Override
  protected AcceptorState recover(AcceptorState stored) {
    return new AcceptorState(Optional.empty(), Optional.empty());
  }
}
