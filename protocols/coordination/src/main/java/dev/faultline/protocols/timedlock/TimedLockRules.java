package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.protocols.exclusion.Tenure;
import java.time.Duration;

/**
 * The safety rules of expiring locks, from "Distributed Locks with Redis" in Redis's documentation.
 * A flaw overrides the rules that it breaks.
 */
public class TimedLockRules {
  /**
   * Returns the time, in nanoseconds, by which a Redlock server expires keys. The algorithm assumes
   * that it advances at about the same rate everywhere ("Is the Algorithm Asynchronous?").
   */
  protected long now(Context<?> context) {
    return context.nanoTime();
  }

  /** A lock expires after its lease; otherwise a crashed holder would keep it forever. */
  protected boolean hasRunOut(long ageNanos, Duration lease) {
    return ageNanos >= lease.toNanos();
  }

  /**
   * Only the owner may release a lock, because the sender's own lock may have expired ("Correct
   * Implementation with a Single Instance"). The age counts from the lock's timestamp.
   */
  protected boolean isReleasedBy(Tenure releasing, Tenure owner, long ageNanos) {
    return releasing.equals(owner);
  }

  /**
   * Returns the restart delay: a server that has lost its keys grants no locks until they would all
   * have expired ("Performance, Crash Recovery and fsync").
   */
  protected Duration absence(Duration lease) {
    return lease;
  }
}
