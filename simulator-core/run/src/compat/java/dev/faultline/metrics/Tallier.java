package dev.faultline.metrics;

import dev.faultline.work.Period;

/**
 * @deprecated Use {@link StreamingOperationStats}.
 */
@Deprecated
public final class Tallier extends StreamingOperationStats {
  public Tallier(Period period, boolean severalOpen) {
    super(period, severalOpen);
  }
}
