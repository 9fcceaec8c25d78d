package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.protocols.multipaxos.Configurations;

/**
 * @deprecated Use {@link HighestAcceptedValueInvariant}.
 */
@Deprecated
public final class HighestAccepted extends HighestAcceptedValueInvariant {
  public HighestAccepted(Configurations configurations) {
    super(configurations);
  }
}
