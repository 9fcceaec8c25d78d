package dev.faultline.node;

import java.time.Duration;
import org.apiguardian.api.API;

/** A one-shot timer that belongs to one incarnation of a node. See {@link Context#timer}. */
@API(status = API.Status.STABLE)
public interface Timer {
  /**
   * (Re)starts the timer: it fires once, no earlier than this long from now on the node's own
   * clock.
   *
   * @param delayNanos at least 0
   */
  void restart(long delayNanos);

  /** Like {@link #restart(long)}, with the delay as a duration. */
  default void restart(Duration delay) {
    restart(delay.toNanos());
  }

  /** Stops the timer; nothing happens when it is not running. */
  void cancel();

  /** Returns whether the timer has been started and has neither fired nor been cancelled. */
  boolean isRunning();
}
