package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link MonotonicMatchIndexInvariant}.
 */
@Deprecated
public final class MatchGrows extends MonotonicMatchIndexInvariant {
  public MatchGrows() {
    super();
  }
}
