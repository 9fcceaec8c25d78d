package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Proposal;
import java.util.Optional;

/**
 * P02: a proposer proposes its own value although a promise reported an accepted one (Lamport 2001,
 * section 2.2, P2c).
 */
final class IgnoresAcceptedValue extends PaxosRules {
  @Override
  protected String valueToIssue(Optional<Proposal> highestAccepted, String own) {
    return own;
  }
}
