package dev.faultline.protocols.timedlock;

import dev.faultline.node.Context;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.timedlock.TimedLockFact.LockRanOut;
import dev.faultline.protocols.timedlock.TimedLockFact.LockRemoved;
import dev.faultline.protocols.timedlock.TimedLockFact.LockTaken;
import dev.faultline.protocols.timedlock.TimedLockMessage.Release;
import dev.faultline.protocols.timedlock.TimedLockMessage.Take;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The locks on one server, each with its owner and the time at which it was granted. */
final class LockTable {
  private final Context<?> context;
  private final TimedLockRules rules;
  private final Duration lease;
  private final Map<String, Held> locks = new LinkedHashMap<>();

  /** A granted lock; {@code since} is the time of the grant on the server's clock, in ns. */
  record Held(Tenure owner, long since) {}

  record View(int locks) {}

  LockTable(Context<?> context, TimedLockRules rules, Duration lease) {
    this.context = context;
    this.rules = rules;
    this.lease = lease;
  }

  /** Returns whether the request is a duplicate of one that was granted. */
  boolean isDuplicate(Take take) {
    Held held = locks.get(take.lock());
    return held != null && held.owner().equals(take.owner());
  }

  /** Grants a lock if it is free or has expired, and returns whether it did. */
  boolean take(Take take, long now) {
    Held held = locks.get(take.lock());
    if (held != null) {
      if (!rules.hasRunOut(now - held.since(), lease)) {
        return false;
      }
      context.report(new LockRanOut(take.lock(), held.owner()));
    }
    locks.put(take.lock(), new Held(take.owner(), now));
    context.report(new LockTaken(take.lock(), take.owner()));
    return true;
  }

  /** Removes a lock if the rules allow it, and returns whether it did. */
  boolean release(Release release, long now) {
    Held held = locks.get(release.lock());
    if (held == null || !rules.isReleasedBy(release.owner(), held.owner(), now - held.since())) {
      return false;
    }
    locks.remove(release.lock());
    context.report(new LockRemoved(release.lock(), held.owner(), release.owner()));
    return true;
  }

  /** Sets the state of a lock from a log record. */
  void restore(String lock, Optional<Held> held) {
    held.ifPresentOrElse(kept -> locks.put(lock, kept), () -> locks.remove(lock));
  }

  /** Returns a record for each lock, from which {@link #restore} rebuilds the table. */
  <C> List<C> snapshot(BiFunction<String, Held, C> toRecord) {
    return locks.entrySet().stream()
        .map(lock -> toRecord.apply(lock.getKey(), lock.getValue()))
        .toList();
  }

  View view() {
    return new View(locks.size());
  }
}
