package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link MonotonicCommitIndexInvariant}.
 */
@Deprecated
public final class CommitGrows extends MonotonicCommitIndexInvariant {
  public CommitGrows() {
    super();
  }
}
