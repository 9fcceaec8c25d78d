package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Vdso;

/**
 * Parks a thread that polls in a loop instead of blocking. Simulated time would otherwise pass at
 * the rate of its system calls. The longer it has polled in vain, the longer it is parked.
 */
final class PollingBackoff {
  /** A thread that has waited for this long does not poll. */
  private static final long MIN_BLOCKED_NANOS = 200_000;

  private static final long MIN_PARK_NANOS = 50_000;
  private static final long MIN_POLLER_PARK_NANOS = 500_000;
  private static final long MAX_PARK_NANOS = 10_000_000;
  private static final int POLLS_PER_PARK = 8;

  /**
   * A loop that only reads the clock may be a computation. It takes about as long as on a real
   * machine, and counts as polling only after very many readings.
   */
  private static final int READINGS_PER_PARK = 8192;

  private static final long NANOS_PER_READING = 50;
  private static final int READINGS_OF_A_POLLER = 32 * READINGS_PER_PARK;

  /** Whether it has done nothing but poll for a long time. It is then parked after each poll. */
  private boolean isPoller;

  private long readingsSinceBlocked;
  private int readings;
  private int polls;
  private long parkedNanos;

  /** Starts again, because the thread has done something useful or has new input. */
  void reset() {
    polls = 0;
    parkedNanos = 0;
  }

  /** Notes that a system call has blocked. */
  void waited(long nanos) {
    if (nanos >= MIN_BLOCKED_NANOS) {
      reset();
      isPoller = false;
      readings = 0;
      readingsSinceBlocked = 0;
    }
  }

  /** Counts a call, and returns how long to park the thread; usually zero. */
  long parkNanos(SyscallResult.Kind kind) {
    return switch (kind) {
      case PLAIN, PREEMPTIBLE -> 0;
      case CLOCK_READING -> readClock(1);
      case VDSO_EXHAUSTED -> readClock(Vdso.READINGS);
      case EMPTY_POLL -> ++polls >= (isPoller ? 2 : POLLS_PER_PARK) ? backOff() : 0;
    };
  }

  private long readClock(int count) {
    readings += count;
    readingsSinceBlocked += count;
    isPoller |= readingsSinceBlocked >= READINGS_OF_A_POLLER;
    if (readings < (isPoller ? Vdso.READINGS : READINGS_PER_PARK)) {
      return 0;
    }
    readings = 0;
    return isPoller ? backOff() : READINGS_PER_PARK * NANOS_PER_READING;
  }

  private long backOff() {
    long park =
        Math.clamp(parkedNanos, isPoller ? MIN_POLLER_PARK_NANOS : MIN_PARK_NANOS, MAX_PARK_NANOS);
    polls = 0;
    parkedNanos += park;
    isPoller |= park == MAX_PARK_NANOS;
    return park;
  }
}
