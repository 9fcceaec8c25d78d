package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.history.OperationClass;

/** A gate on successes, whose verdict an {@link UnseenLoss} can put in doubt. */
interface LossSensitiveGate {
  /**
   * Returns whether a run that passes would miss the limit if the loss counted as failed
   * operations.
   */
  boolean isMissedWith(UnseenLoss loss, Ending ending);

  /** Returns how many of the measured successes a loss affected, rounded up. */
  static long operations(UnseenLoss loss, Ending ending) {
    long successes = ClientStatistics.of(ending).measured().counts().of(OperationClass.SUCCEEDED);
    // The tolerance keeps an error of the division from adding an operation.
    return (long)
        Math.ceil(loss.extent().shareBetween(0, ending.duration()) * (double) successes - 1e-6);
  }
}
