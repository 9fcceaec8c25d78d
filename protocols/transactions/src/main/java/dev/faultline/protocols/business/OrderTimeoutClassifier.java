package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.values.Semantics;

/** Decides whether a run reports a timed-out order as timed out, or as refused by a step. */
public final class OrderTimeoutClassifier {
  private OrderTimeoutClassifier() {}

  /**
   * Returns whether timeouts are reported as such. Runs of {@link Semantics#V1} still report a
   * timeout as a refusal, because results are part of a run's fingerprint.
   */
  public static boolean areReported(Context<?> context) {
    return context.semantics().isAtLeast(Semantics.V2);
  }
}
