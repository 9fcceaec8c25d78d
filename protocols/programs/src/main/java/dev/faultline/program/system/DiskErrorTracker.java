package dev.faultline.program.system;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides whether a process exits because of a disk error. Such an exit is no violation: after a
 * failed sync it is the only safe response.
 */
final class DiskErrorTracker {

  /** How long after a disk error a process may begin to exit because of it. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  private final RunningTimeClock clock;
  private OptionalLong lastErrorAt = OptionalLong.empty();
  private boolean isExitExpected;

  DiskErrorTracker(RunningTimeClock clock) {
    this.clock = clock;
  }

  void processStarted() {
    lastErrorAt = OptionalLong.empty();
    isExitExpected = false;
  }

  void errorOccurred() {
    lastErrorAt = OptionalLong.of(clock.nanos());
  }

  /** Notes a step towards the exit. The first one counts, because shutdown hooks may take long. */
  void exiting() {
    isExitExpected |=
        lastErrorAt.isPresent()
            && clock.nanos() - lastErrorAt.getAsLong() <= GRACE_PERIOD.toNanos();
  }

  /** Returns whether the latest process has had a disk error. */
  boolean hasError() {
    return lastErrorAt.isPresent();
  }

  /** Returns whether the latest process began to exit within the grace period of an error. */
  boolean isExitExpected() {
    return isExitExpected;
  }
}
