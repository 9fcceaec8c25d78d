package dev.faultline.node;

import dev.faultline.engine.Slowdown;

/** The progress of one piece of work on a machine whose speed changes. */
final class RemainingWork {
  private final Machine<?> machine;

  /** The work remaining at {@code since}, in nanoseconds at normal speed. */
  private long nanos;

  private long since;

  /** The slowdown factor from {@code since} on; infinite during a pause. */
  private double slowness = 1;

  RemainingWork(Machine<?> machine) {
    this.machine = machine;
  }

  void begin(long total) {
    nanos = total;
    since = machine.virtualNanos();
  }

  /** Adopts the machine's current speed, and returns when the work ends unless it is paused. */
  long reschedule() {
    long now = machine.virtualNanos();
    nanos = Math.max(0, nanos - (long) ((now - since) / slowness));
    since = now;
    slowness = machine.isPaused() ? Double.POSITIVE_INFINITY : machine.slowness();
    if (nanos > 0) {
      machine.workScheduled();
    }
    return now + Slowdown.stretched(nanos, machine.slowness());
  }
}
