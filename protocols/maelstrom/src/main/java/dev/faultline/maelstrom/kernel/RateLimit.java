package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.process.EndCause;
import java.time.Duration;

/** Ends a program that does too much of something within one second of simulated time. */
final class RateLimit {
  private static final long WINDOW_NANOS = Duration.ofSeconds(1).toNanos();

  private final VirtualClock clock;
  private final long limit;
  private final EndCause cause;
  private final String excess;
  private long windowEnd = Long.MIN_VALUE;
  private long used;

  RateLimit(VirtualClock clock, long limit, EndCause cause, String excess) {
    this.clock = clock;
    this.limit = limit;
    this.cause = cause;
    this.excess = excess;
  }

  /** Allows that much more in the current second, at most what has been used. */
  void refund(long amount) {
    used = Math.max(0, used - amount);
  }

  void add(long amount) {
    if (clock.now() >= windowEnd) {
      windowEnd = clock.now() + WINDOW_NANOS;
      used = 0;
    }
    if (amount > limit - used) {
      throw new NodeEndedException(cause, excess + " within one second of simulated time");
    }
    used += amount;
  }
}
