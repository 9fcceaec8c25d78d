package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link NoVoteAfterDiskLossInvariant}.
 */
@Deprecated
public final class MembersTakePart extends NoVoteAfterDiskLossInvariant {
  public MembersTakePart() {
    super();
  }
}
