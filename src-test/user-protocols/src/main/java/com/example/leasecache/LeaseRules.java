package com.example.leasecache;

import com.example.leasecache.Message.Tag;
import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableState;
import java.util.concurrent.TimeUnit;

/** The rules on which safety depends. Each flaw overrides one. */
class LeaseRules {
  /** A snapshot replaces the log, so it must hold all that recovery reads. */
  boolean snapshotsMaxTerm() {
    return true;
  }

  /** The time in nanoseconds by which a cache expires leases. It must not jump. */
  long leaseClock(Context<Message> context) {
    return context.nanoTime();
  }

  /** The origin's term began at an unknown time between the two, so assume the earlier. */
  long leaseStart(long fetchSent, long grantReceived) {
    return fetchSent;
  }

  /** A grant reveals the value and relies on the logged term, so both must be durable. */
  void releaseGrant(DurableState<?> log, Runnable send) {
    log.whenDurable(send);
  }

  /** The old leases remain valid until the grace period ends, even if the origin crashes again. */
  boolean resetsMaxTermAtRestart() {
    return false;
  }

  /** The cache may have taken a new lease since it approved an earlier round. */
  boolean approves(Tag approved, Tag current) {
    return approved.equals(current);
  }

  /** Kind: state that the snapshot forgets. */
  static final class SnapshotWithoutTerm extends LeaseRules {
    @Override
    boolean snapshotsMaxTerm() {
      return false;
    }
  }

  /** Kind: a duration measured with the wall clock. */
  static final class WallClock extends LeaseRules {
    @Override
    long leaseClock(Context<Message> context) {
      return TimeUnit.MILLISECONDS.toNanos(context.clock().millis());
    }
  }

  /** Kind: a lease that ignores the time in transit. */
  static final class TermFromReceipt extends LeaseRules {
    @Override
    long leaseStart(long fetchSent, long grantReceived) {
      return grantReceived;
    }
  }

  /** Kind: a read of state that is not yet durable. */
  static final class GrantBeforeSync extends LeaseRules {
    @Override
    void releaseGrant(DurableState<?> log, Runnable send) {
      log.whenDurable(() -> {});
      send.run();
    }
  }

  /** Kind: a recovery that cannot be repeated. */
  static final class EarlyReset extends LeaseRules {
    @Override
    boolean resetsMaxTermAtRestart() {
      return true;
    }
  }

  /** Kind: a late answer taken for that of a later request. */
  static final class AnyApproval extends LeaseRules {
    @Override
    boolean approves(Tag approved, Tag current) {
      return true;
    }
  }
}
