package dev.faultline.protocols.consensus.common;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of the check against stale reads that is the same for Raft and Multi-Paxos. */
public abstract class CurrentReadsInvariant extends ConsensusInvariant.RootCause {
  private final Duration lease;

  protected CurrentReadsInvariant(
      String name, Duration lease, ClaimExtractor claims, List<Class<? extends Fact>> observed) {
    super(
        name,
        "A leader that is new, or has been replaced without knowing it, may not have the latest"
            + " writes: a client could read an old value.",
        claims,
        observed);
    this.lease = lease;
  }

  /**
   * Returns why a lease read is a violation, as the end of its message, or null if the lease is
   * valid (Ongaro's dissertation, section 6.4.1).
   */
  protected final @Nullable String leaseViolation(long ageNanos, boolean handedOver) {
    if (handedOver) {
      return "by its lease after it told another to take over";
    }
    return ageNanos >= lease.toNanos()
        ? "by a lease that lasts " + Durations.format(lease) + " and is older"
        : null;
  }
}
