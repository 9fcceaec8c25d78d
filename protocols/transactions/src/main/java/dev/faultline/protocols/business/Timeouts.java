package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.values.Semantics;

/** Whether a run distinguishes orders that timed out from those that a step refused. */
public final class Timeouts {
  private Timeouts() {}

  /**
   * Results enter the fingerprint, so runs of {@link Semantics#V1} still report a timeout as a
   * refusal.
   */
  public static boolean areReported(Context<?> context) {
    return context.semantics().isAtLeast(Semantics.V2);
  }
}
