package dev.faultline.disk;

import dev.faultline.values.NodeId;

/** The machine that a {@link SimulatedDisk} belongs to. */
public interface DiskHost {
  /** Returns the node that owns the disk. */
  NodeId id();

  /** Returns the number of the running event. */
  long currentEvent();

  /** Returns the machine's slowdown factor, which multiplies sync times; at least 1. */
  double slowness();

  /** Called just before and just after a sync completes, so that a fault can be injected there. */
  void atSyncPoint(boolean complete);

  /** Runs the callback of a sync as a handler. */
  void runCallback(Runnable callback, boolean durable, long cause);

  /**
   * Called when a sync without a failure callback fails. The node crashes, and restarts as soon as
   * the disk works again, which may be immediately.
   */
  void crashOfFailedSync();
}
