package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link MonotonicTermInvariant}.
 */
@Deprecated
public final class TermGrows extends MonotonicTermInvariant {
  public TermGrows() {
    super();
  }
}
