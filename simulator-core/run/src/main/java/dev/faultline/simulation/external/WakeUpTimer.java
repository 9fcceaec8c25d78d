package dev.faultline.simulation.external;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;

/** Fires when an external process has asked to run again. */
public final class WakeUpTimer {
  private final Context<?> context;
  private final Timer timer;
  private long wakeAt;

  public WakeUpTimer(Context<?> context, String name, Runnable action) {
    this.context = context;
    this.timer = context.timer(name, action);
  }

  /** Sets it to a time on the node's clock. The same time keeps its place among the events. */
  public void setTo(long nanoTime) {
    if (!timer.isRunning() || wakeAt != nanoTime) {
      wakeAt = nanoTime;
      timer.restart(Math.max(0, wakeAt - context.nanoTime()));
    }
  }

  public void cancel() {
    timer.cancel();
  }
}
