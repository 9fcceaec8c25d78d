package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.LongConsumer;

/**
 * When the leases of sessions end, on the clock of a leader. All are equally long, so they end in
 * the order of their renewals, and a heartbeat costs the same however many sessions there are.
 */
final class Timekeeper {
  private final Context<?> context;
  private final long leaseNanos;
  private final LongConsumer expire;
  private final Timer timer;

  /** When each session was heard last, the earliest first. */
  private final SequencedMap<Long, Long> heard = new LinkedHashMap<>();

  /**
   * @param expire hears once of each session that has been silent for a lease
   */
  Timekeeper(Context<?> context, Duration lease, LongConsumer expire) {
    this.context = context;
    this.leaseNanos = lease.toNanos();
    this.expire = expire;
    this.timer = context.timer("lease", this::expireSilent);
  }

  /** A session has a whole lease from now. */
  void grant(long session) {
    heard.putLast(session, context.nanoTime());
    if (!timer.isRunning()) {
      timer.restart(leaseNanos);
    }
  }

  /**
   * Begins a session's lease again; false when it has none, or its end is on the way to the log.
   */
  boolean renew(long session) {
    boolean running = heard.containsKey(session);
    if (running) {
      grant(session);
    }
    return running;
  }

  /** Keeps nobody's time any more. */
  void stop() {
    heard.clear();
    timer.cancel();
  }

  private void expireSilent() {
    while (!heard.isEmpty()) {
      long left = leaseNanos - (context.nanoTime() - heard.firstEntry().getValue());
      if (left > 0) {
        timer.restart(left);
        return;
      }
      expire.accept(heard.pollFirstEntry().getKey());
    }
  }
}
