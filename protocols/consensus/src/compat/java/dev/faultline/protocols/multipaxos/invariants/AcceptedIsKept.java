package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link AcceptanceDurabilityInvariant}.
 */
@Deprecated
public final class AcceptedIsKept extends AcceptanceDurabilityInvariant {
  public AcceptedIsKept() {
    super();
  }
}
