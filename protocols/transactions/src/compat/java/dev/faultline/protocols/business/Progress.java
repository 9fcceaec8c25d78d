package dev.faultline.protocols.business;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link SagaGaugeTracker}.
 */
@Deprecated
public final class Progress extends SagaGaugeTracker {
  public Progress(Context<?> context, Plan plan) {
    super(context, plan);
  }
}
