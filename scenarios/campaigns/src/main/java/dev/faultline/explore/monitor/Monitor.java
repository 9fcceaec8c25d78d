package dev.faultline.explore.monitor;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/**
 * A check that is a deterministic function of the facts that it has seen. Its fields are its state.
 */
public interface Monitor {
  boolean observes(Fact fact);

  /**
   * @param event the number of the event that reported it, or 0 for all facts
   */
  void on(Fact fact, NodeId node, long event);

  /** Checks what holds only once nothing can happen any more. */
  default void atRest(long event) {}

  /** Returns whether it passes the numbers of events on to code that may depend on them. */
  default boolean seesEvents() {
    return false;
  }

  /** Adds what it has evaluated or reached so far, and returns the name of a violated check. */
  Optional<String> judge(SearchCoverage coverage);

  /** Returns whether it takes no further facts, so that its state before the last ones stays. */
  default boolean isFinished() {
    return false;
  }
}
