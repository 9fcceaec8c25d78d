package dev.faultline.protocols.transactions.invariants;

/**
 * @deprecated Use {@link AtomicCommitFactSummarizer}.
 */
@Deprecated
public final class CommitmentClaims extends AtomicCommitFactSummarizer {
  private CommitmentClaims() {}
}
