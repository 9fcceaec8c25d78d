package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link LearnerPromotionInvariant}.
 */
@Deprecated
public final class VotersCaughtUp extends LearnerPromotionInvariant {
  public VotersCaughtUp() {
    super();
  }
}
