package dev.faultline.protocols.kit;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import java.time.Duration;

/** A timer that fires periodically for the rest of an incarnation, from a random phase on. */
public final class PeriodicTimer {

  private final Timer timer;

  private PeriodicTimer(Context<?> context, String name, Duration period, Runnable action) {
    this.timer = context.timer(name, () -> fire(period, action));
  }

  public static void start(Context<?> context, String name, Duration period, Runnable action) {
    new PeriodicTimer(context, name, period, action)
        .timer.restart(TimerPhase.firstDelay(context, period));
  }

  private void fire(Duration period, Runnable action) {
    timer.restart(period);
    action.run();
  }
}
