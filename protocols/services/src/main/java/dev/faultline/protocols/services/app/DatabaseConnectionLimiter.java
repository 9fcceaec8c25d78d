package dev.faultline.protocols.services.app;

import dev.faultline.protocols.services.config.DatabaseSpec;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The connections of a database. A caller opens one whenever all of its others are busy, and keeps
 * it until it has been idle for the timeout or the caller's process ends.
 */
final class DatabaseConnectionLimiter {

  private final DatabaseSpec spec;
  private final SequencedMap<NodeId, Pool> pools = new LinkedHashMap<>();
  private int open;

  private static final class Pool {
    private int busy;

    /** Since when each idle connection has been idle, the oldest first. */
    private final Deque<Long> idleSince = new ArrayDeque<>();
  }

  DatabaseConnectionLimiter(DatabaseSpec spec) {
    this.spec = spec;
  }

  /** Takes a connection for a request; returns false if it needs a new one and none is left. */
  boolean acquire(NodeId caller, long now) {
    Pool pool = pools.computeIfAbsent(caller, first -> new Pool());
    closeIdle(pool, now);
    if (pool.idleSince.pollLast() == null) {
      if (isFull()) {
        pools.values().forEach(other -> closeIdle(other, now));
      }
      if (isFull()) {
        return false;
      }
      open++;
    }
    pool.busy++;
    return true;
  }

  void release(NodeId caller, long now) {
    Pool pool = pools.get(caller);
    if (pool != null && pool.busy > 0) {
      pool.busy--;
      pool.idleSince.add(now);
    }
  }

  void disconnected(NodeId caller) {
    Pool pool = pools.remove(caller);
    if (pool != null) {
      open -= pool.busy + pool.idleSince.size();
    }
  }

  private boolean isFull() {
    return open >= spec.maxConnections().most();
  }

  private void closeIdle(Pool pool, long now) {
    while (!pool.idleSince.isEmpty()
        && now - pool.idleSince.getFirst() >= spec.idleTimeout().toNanos()) {
      pool.idleSince.removeFirst();
      open--;
    }
  }
}
