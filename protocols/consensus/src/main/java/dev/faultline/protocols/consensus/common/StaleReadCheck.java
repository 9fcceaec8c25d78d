package dev.faultline.protocols.consensus.common;

import dev.faultline.check.ViolationMessage;
import dev.faultline.values.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The part of the check against stale reads that is the same for Raft and Multi-Paxos. */
public final class StaleReadCheck {
  public static final String REASON =
      "A leader that is new, or has been replaced without knowing it, may not have the latest"
          + " writes: a client could read an old value.";

  private StaleReadCheck() {}

  /**
   * Returns why a lease read is a violation, as the end of its message, or null if the lease is
   * valid (Ongaro's dissertation, section 6.4.1).
   */
  public static @Nullable ViolationMessage leaseViolation(
      Duration lease, long ageNanos, boolean handedOver) {
    if (handedOver) {
      return ViolationMessage.of(
          "from its lease, although it has begun to transfer its leadership");
    }
    return ageNanos >= lease.toNanos()
        ? ViolationMessage.of(
            "from a lease that has expired: it lasts only %s", Durations.format(lease))
        : null;
  }
}
