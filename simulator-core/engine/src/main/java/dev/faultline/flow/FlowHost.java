package dev.faultline.flow;

import dev.faultline.network.Endpoint;
import dev.faultline.work.WorkHost;

/** A machine that computes, or takes part in transfers. */
public interface FlowHost extends Endpoint, WorkHost {
  /** Returns the current slowdown factor of its disk. */
  double diskSlowness();

  /** Notes that a transfer which passes it has begun, or has been rescheduled. */
  void transferScheduled();

  /** Notes that a transfer depends on the speed of its disk. */
  void diskAwaited();
}
