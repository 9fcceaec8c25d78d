package dev.faultline.check;

import dev.faultline.trace.Fact;

/**
 * A check of the history that takes facts as hints. They make it faster and prove nothing, so
 * unlike a {@link FactObserver} it can also judge a history without them.
 */
public interface HintedValidation extends Validation {
  /** Receives every fact, including silent ones, with its time in virtual nanoseconds. */
  void hint(Fact fact, long time);
}
