package dev.faultline.protocols.transactions.invariants;

/**
 * @deprecated Use {@link AtomicCommitAssertionExtractor}.
 */
@Deprecated
public final class CommitmentClaims extends AtomicCommitAssertionExtractor {
  private CommitmentClaims() {}
}
