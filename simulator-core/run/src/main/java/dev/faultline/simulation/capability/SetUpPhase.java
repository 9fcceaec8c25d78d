package dev.faultline.simulation.capability;

import dev.faultline.simulation.Deployment;
import dev.faultline.trace.Fact;

/**
 * A {@link Deployment} whose nodes are set up before the load and the faults begin. Faults and
 * listed operations that are due earlier wait until then. The set-up is part of the duration.
 */
public interface SetUpPhase {
  /** Ends the set-up. One node reports it, once in a run. */
  record SetUpCompleted() implements Fact {
    @Override
    public String describe() {
      return "completed the set-up, so the load and the faults begin";
    }
  }
}
