package dev.faultline.work;

import dev.faultline.engine.Event;

/** The machine that workers belong to. */
public interface WorkHost {
  /** The number of the running event; 0 between events. */
  long currentEvent();

  /** How many times as long work takes at present. */
  double slowness();

  /** Does work stand still? */
  boolean isPaused();

  /** A job's time is over: runs what follows as a handler, as soon as the node can. */
  void workDone(Event event, Runnable handler);
}
