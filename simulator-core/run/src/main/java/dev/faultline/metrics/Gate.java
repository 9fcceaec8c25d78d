package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import java.util.Optional;

/**
 * A limit on a figure. It judges the run that happened, and is undecided only if the figure has no
 * value or is a bound. What a pass says little about is a warning, so that a looser limit passes
 * whenever a stricter one does.
 */
public interface Gate extends Validation {
  /** Returns why the pass of this gate on a run is weak evidence; empty if it is not. */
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
