package dev.faultline.maelstrom.kernel;

import java.time.Duration;

/**
 * The time of a node. It never goes back, and is ahead of the simulation while the node works or
 * lets a short wait pass.
 */
public final class VirtualClock {
  /** The deadline of a wait without a timeout. */
  public static final long NEVER = Long.MAX_VALUE;

  /** The uptime of the machine at time zero. Runtimes subtract from the monotonic clock. */
  private static final long UPTIME_NANOS = Duration.ofDays(30).toNanos();

  /** A longer timeout is a way to say "no timeout". */
  private static final long LONGEST_TIMEOUT_NANOS = Duration.ofDays(3650).toNanos();

  private long now = Long.MIN_VALUE;
  private long wallClockOffset;
  private long cpuNanos;

  /** The clocks that a program can read. */
  public enum Source {
    WALL,
    MONOTONIC,
    CPU
  }

  /** Returns the time on the clock of the simulated node. */
  public long now() {
    return now;
  }

  public long read(Source source) {
    return switch (source) {
      case WALL -> now + wallClockOffset;
      case MONOTONIC -> now + UPTIME_NANOS;
      case CPU -> cpuNanos;
    };
  }

  /** Returns the deadline of a timeout that starts now. */
  public long after(long nanos) {
    return nanos >= LONGEST_TIMEOUT_NANOS ? NEVER : now + nanos;
  }

  /** Returns the deadline at which a clock shows a reading, unless it is set before then. */
  public long when(Source source, long reading) {
    return after(Math.max(0, reading - Math.max(0, read(source))));
  }

  public long remaining(long deadline) {
    return deadline == NEVER ? LONGEST_TIMEOUT_NANOS : Math.max(0, deadline - now);
  }

  void synchronize(long nanoTime, long wallClockNanos) {
    advanceTo(nanoTime);
    wallClockOffset = wallClockNanos - nanoTime;
  }

  void advanceTo(long time) {
    now = Math.max(now, time);
  }

  /** Accounts for work. */
  void spend(long nanos) {
    now += nanos;
    cpuNanos += nanos;
  }
}
