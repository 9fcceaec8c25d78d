package dev.faultline.maelstrom.kernel;

import java.util.function.LongConsumer;

/** A timer of {@code setitimer}, {@code timer_create} or {@code timerfd_create}. */
public final class IntervalTimer {
  private final VirtualClock.Source source;
  private final LongConsumer action;
  private long deadline = VirtualClock.NEVER;
  private long intervalNanos;

  /**
   * @param action takes the number of expirations since it last ran
   */
  public IntervalTimer(VirtualClock.Source source, LongConsumer action) {
    this.source = source;
    this.action = action;
  }

  /** Returns the clock to which its absolute times refer. */
  public VirtualClock.Source source() {
    return source;
  }

  public long deadline() {
    return deadline;
  }

  public long intervalNanos() {
    return intervalNanos;
  }

  public void set(long newDeadline, long newIntervalNanos) {
    deadline = newDeadline;
    intervalNanos = newIntervalNanos;
  }

  void fireIfDue(VirtualClock clock) {
    if (deadline <= clock.now()) {
      long late = clock.now() - deadline;
      deadline =
          intervalNanos == 0
              ? VirtualClock.NEVER
              : clock.after(intervalNanos - late % intervalNanos);
      action.accept(intervalNanos == 0 ? 1 : 1 + late / intervalNanos);
    }
  }
}
