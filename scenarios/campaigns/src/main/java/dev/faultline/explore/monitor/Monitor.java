package dev.faultline.explore.monitor;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * A check that is a deterministic function of the facts that it has seen. Its fields are its state.
 */
public interface Monitor {
  boolean observes(Fact fact);

  void on(Fact fact, NodeId node);

  /** Checks what holds only once nothing can happen any more. */
  default void atRest() {}

  /** Adds what it has evaluated or reached so far, and returns the name of a violated check. */
  Optional<String> judge(SearchCoverage coverage);

  /** Returns whether it takes no further facts, so that its state before the last ones stays. */
  default boolean isFinished() {
    return false;
  }
}
