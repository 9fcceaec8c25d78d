package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link ProposalWindowInvariant}.
 */
@Deprecated
public final class DecidersAreKnown extends ProposalWindowInvariant {
  public DecidersAreKnown(int window) {
    super(window);
  }
}
