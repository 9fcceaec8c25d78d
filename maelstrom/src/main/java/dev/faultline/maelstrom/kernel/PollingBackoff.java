package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Vdso;

/**
 * Parks a thread that polls in a loop instead of blocking. Simulated time would otherwise pass at
 * the rate of its system calls. The longer it has polled in vain, the longer it is parked.
 */
final class PollingBackoff {
  /** A shorter wait is a poll. */
  private static final long SHORT_WAIT_NANOS = 200_000;

  private static final long MIN_PARK_NANOS = 50_000;
  private static final long MAX_PARK_NANOS = 10_000_000;

  /** A thread is parked after 100 clock readings or 8 empty polls. */
  private static final int THRESHOLD = 100;

  private static final int EMPTY_POLL_WEIGHT = 13;

  /** How much sooner and longer a thread is parked that has been seen to do nothing but poll. */
  private static final int POLLER_FACTOR = 10;

  /** A loop that only reads the clock may be a computation, so its parks grow more slowly. */
  private static final int CLOCK_ONLY_DIVISOR = 8;

  private int weight;
  private long parkedNanos;
  private boolean hasPolled;
  private boolean isPoller;

  /** Starts again, because the thread has done something useful or has new input. */
  void reset() {
    weight = 0;
    parkedNanos = 0;
    hasPolled = false;
  }

  /** Notes that a system call has blocked. */
  void waited(long nanos) {
    if (nanos >= SHORT_WAIT_NANOS) {
      reset();
      isPoller = false;
    }
  }

  /** Counts a call, and returns how long to park the thread; usually zero. */
  long parkNanos(SyscallResult.Kind kind) {
    int factor = isPoller ? POLLER_FACTOR : 1;
    hasPolled |= kind == SyscallResult.Kind.EMPTY_POLL;
    weight +=
        switch (kind) {
          case PLAIN, PREEMPTIBLE -> 0;
          case CLOCK_READING -> factor;
          case CLOCK_READINGS -> factor * Vdso.READINGS;
          case EMPTY_POLL -> factor * EMPTY_POLL_WEIGHT;
        };
    if (weight < THRESHOLD) {
      return 0;
    }
    long park =
        Math.clamp(
            hasPolled || isPoller ? parkedNanos : parkedNanos / CLOCK_ONLY_DIVISOR,
            factor * MIN_PARK_NANOS,
            MAX_PARK_NANOS);
    weight = 0;
    parkedNanos += park;
    isPoller |= park == MAX_PARK_NANOS;
    return park;
  }
}
