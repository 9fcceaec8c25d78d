package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongConsumer;

/**
 * Expires sessions by the leader's clock. All leases have the same length, so they expire in the
 * order of their renewals, and a renewal takes constant time.
 */
final class SessionExpiry {
  private final Context<?> context;
  private final long leaseNanos;
  private final LongConsumer expire;
  private final Timer timer;

  /** The time of each session's last renewal, oldest first. */
  private final SequencedMap<Long, Long> renewedAt = new LinkedHashMap<>();

  /** {@code expire} is called once for each session that was not renewed within its lease. */
  SessionExpiry(Context<?> context, Duration lease, LongConsumer expire) {
    this.context = context;
    this.leaseNanos = lease.toNanos();
    this.expire = expire;
    this.timer = context.timer("lease", this::expireOverdue);
  }

  /** Grants a session a full lease from now. */
  void grant(long session) {
    renewedAt.putLast(session, context.nanoTime());
    if (!timer.isRunning()) {
      timer.restart(leaseNanos);
    }
  }

  /** Renews a lease; returns false if there is none, or its expiry has been proposed already. */
  boolean renew(long session) {
    boolean running = renewedAt.containsKey(session);
    if (running) {
      grant(session);
    }
    return running;
  }

  void stop() {
    renewedAt.clear();
    timer.cancel();
  }

  private void expireOverdue() {
    while (!renewedAt.isEmpty()) {
      long left = leaseNanos - (context.nanoTime() - renewedAt.firstEntry().getValue());
      if (left > 0) {
        timer.restart(left);
        return;
      }
      expire.accept(renewedAt.pollFirstEntry().getKey());
    }
  }
}
