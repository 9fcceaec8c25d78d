package dev.faultline.work;

import dev.faultline.engine.Event;

/** The machine that runs a {@link SimulatedWorkers} pool. */
public interface WorkHost {
  /** Returns the number of the running event; 0 between events. */
  long currentEvent();

  /** Returns the current slowdown factor for work. */
  double slowness();

  boolean isPaused();

  /** Notes that work which takes time has begun, or has been rescheduled for another speed. */
  default void workScheduled() {}

  /** Runs the completion handler of a job as soon as the node can. */
  void workDone(Event event, Runnable handler);
}
