package dev.faultline.protocols.transactions.invariants;

/**
 * @deprecated Use {@link AtomicCommitInvariants}.
 */
@Deprecated
public final class CommitmentInvariants extends AtomicCommitInvariants {
  private CommitmentInvariants() {}
}
