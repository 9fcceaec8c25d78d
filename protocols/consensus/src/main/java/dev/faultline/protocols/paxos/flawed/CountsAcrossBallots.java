package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.values.NodeId;

/**
 * P06: a learner adds up acceptances of the same value from different ballots (Lamport 2001,
 * section 2.2: a value is chosen when a single proposal with it is accepted by a majority).
 */
final class CountsAcrossBallots extends PaxosRules {
  private static final Ballot ANY = new Ballot(0, NodeId.of("anybody"), 0);

  @Override
  protected Proposal countsFor(Proposal accepted) {
    return new Proposal(ANY, accepted.value());
  }
}
