package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.protocols.multipaxos.Configurations;
import java.time.Duration;

/**
 * @deprecated Use {@link LinearizableReadInvariant}.
 */
@Deprecated
public final class ReadsAreCurrent extends LinearizableReadInvariant {
  public ReadsAreCurrent(Configurations configurations, Duration lease) {
    super(configurations, lease);
  }
}
