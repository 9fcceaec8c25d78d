package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link SingleMembershipChangeInvariant}.
 */
@Deprecated
public final class OneChangeAtATime extends SingleMembershipChangeInvariant {
  public OneChangeAtATime(int window) {
    super(window);
  }
}
