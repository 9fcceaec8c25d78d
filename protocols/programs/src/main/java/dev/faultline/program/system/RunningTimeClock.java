package dev.faultline.program.system;

import java.util.function.LongSupplier;

/** A clock that does not advance while a process is paused or one of its threads is stalled. */
final class RunningTimeClock {
  private final LongSupplier nanoTime;
  private int stops;
  private long stoppedAt;

  /** The time for which it was stopped, up to {@link #stoppedAt} if it still is. */
  private long stoppedNanos;

  RunningTimeClock(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Stops the clock until the matching {@link #resume}; calls nest. */
  void stop() {
    if (stops++ == 0) {
      stoppedAt = nanoTime.getAsLong();
    }
  }

  void resume() {
    if (--stops == 0) {
      stoppedNanos += nanoTime.getAsLong() - stoppedAt;
    }
  }

  long nanos() {
    return (stops == 0 ? nanoTime.getAsLong() : stoppedAt) - stoppedNanos;
  }
}
