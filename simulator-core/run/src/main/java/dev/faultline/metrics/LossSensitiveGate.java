package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.figures.UnseenLoss;

/** A gate on successes, whose verdict an {@link UnseenLoss} can put in doubt. */
interface LossSensitiveGate {
  /**
   * Returns whether a run that passes would miss the limit if the loss counted as failed
   * operations.
   */
  boolean missesLimitWith(UnseenLoss loss, Ending ending);
}
