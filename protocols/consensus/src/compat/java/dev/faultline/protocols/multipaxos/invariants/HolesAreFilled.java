package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link NoLogGapsInvariant}.
 */
@Deprecated
public final class HolesAreFilled extends NoLogGapsInvariant {
  public HolesAreFilled() {
    super();
  }
}
