package dev.faultline.protocols.paxos.flawed;

import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.values.NodeId;

/**
 * P04: ballots do not identify their proposer, so two proposers can issue different values under
 * the same ballot (Lamport 2001, section 2.5: proposers "choose their numbers from disjoint sets of
 * numbers").
 */
final class SharesBallots extends PaxosRules {
  private static final NodeId ANYBODY = NodeId.of("anybody");

  @Override
  protected Ballot ballot(long round, NodeId proposer, long incarnation) {
    return new Ballot(round, ANYBODY, 1);
  }
}
