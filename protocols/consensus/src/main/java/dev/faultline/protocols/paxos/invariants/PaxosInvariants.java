package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.quorum.QuorumSystem;
import java.util.List;

/** The invariants of every protocol that is built on Paxos. */
public final class PaxosInvariants {
  private PaxosInvariants() {}

  /**
   * Creates the invariants for one run.
   *
   * @param protocol the prefix of their names
   */
  public static List<Invariant> of(String protocol, QuorumSystem quorums) {
    return List.of(
        new AgreementInvariant(protocol),
        new ValidityInvariant(protocol),
        new LearnOnceInvariant(protocol),
        new MonotonicPromiseInvariant(protocol),
        new OneValuePerBallotInvariant(protocol),
        new ChosenByQuorumInvariant(protocol, quorums),
        new ChosenValueStabilityInvariant(protocol, quorums),
        new HighestAcceptedValueInvariant(protocol, quorums),
        new QuorumIntersectionInvariant(protocol));
  }
}
