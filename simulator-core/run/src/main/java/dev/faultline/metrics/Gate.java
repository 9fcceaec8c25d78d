package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import java.util.Optional;

/**
 * A limit on a figure. It is violated if the run shows that the limit was exceeded, and undecided
 * if the verdict depends on what was not observed. A looser limit passes whenever a stricter one
 * does.
 */
public interface Gate extends Validation {
  /** Returns that a pass rests on too few operations, or that a fault was active at the end. */
  default Optional<String> warning(Ending ending) {
    return Optional.empty();
  }

  /** Returns how a pass counted the operations that are missing from this run, if any are. */
  default Optional<String> assumption(Ending ending) {
    return Optional.empty();
  }

  /** Returns whether a pass also bounds the operations that never started. */
  default boolean countsUnstarted() {
    return false;
  }
}
