package dev.faultline.protocols.multipaxos.invariants;

/**
 * @deprecated Use {@link AckedWriteChosenInvariant}.
 */
@Deprecated
public final class AcknowledgedIsChosen extends AckedWriteChosenInvariant {
  public AcknowledgedIsChosen() {
    super();
  }
}
