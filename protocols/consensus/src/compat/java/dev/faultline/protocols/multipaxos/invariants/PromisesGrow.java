package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link MonotonicPromiseInvariant}.
 */
@Deprecated
public final class PromisesGrow extends MonotonicPromiseInvariant {
  public PromisesGrow() {
    super();
  }
}
