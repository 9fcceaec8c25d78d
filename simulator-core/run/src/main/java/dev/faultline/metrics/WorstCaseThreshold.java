package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import java.util.Optional;

/** A gate that passes despite a gap in its evidence if it holds in the worst case. */
public interface WorstCaseThreshold extends Validation {
  /** Returns what a pass assumes about this run; empty if the evidence has no gap. */
  Optional<String> assumption(Ending ending);

  /** Returns whether a pass also bounds the operations that never started. */
  default boolean countsUnstarted() {
    return false;
  }
}
