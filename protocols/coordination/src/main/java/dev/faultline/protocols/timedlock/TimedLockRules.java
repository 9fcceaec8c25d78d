package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.protocols.exclusion.Tenure;
import java.time.Duration;

/**
 * The rules of locks that run out, one method each, after "Distributed Locks with Redis" in Redis's
 * documentation. A flawed variant overrides what it breaks.
 */
public class TimedLockRules {
  /**
   * The time by which a server of Redlock lets keys expire, in nanoseconds. The algorithm assumes
   * that it passes at about the same rate everywhere ("Is the Algorithm Asynchronous?").
   */
  protected long now(Context<?> context) {
    return context.nanoTime();
  }

  /** A lock runs out, or the death of its holder would keep it for ever. */
  protected boolean hasRunOut(long ageNanos, Duration lease) {
    return ageNanos >= lease.toNanos();
  }

  /**
   * A release removes the lock of the one who releases, and no other: its own may have run out
   * ("Correct Implementation with a Single Instance").
   *
   * @param ageNanos since the time that is written in the lock
   */
  protected boolean isReleasedBy(Tenure releasing, Tenure owner, long ageNanos) {
    return releasing.equals(owner);
  }

  /**
   * A server that has forgotten its keys stays away until all of them would have expired
   * ("Performance, Crash Recovery and fsync").
   */
  protected Duration absence(Duration lease) {
    return lease;
  }
}
