package dev.faultline.standin.postgres;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The waits-for graph of sessions. H2 names the holder of a row lock, but not that of an
 * uncommitted key or a table lock, so a session waits for any one of several candidates.
 */
final class LockWaits<T> {
  private final Map<T, List<T>> candidatesByWaiter = new HashMap<>();

  void add(T waiter, List<T> candidates) {
    candidatesByWaiter.put(waiter, candidates);
  }

  void remove(T waiter) {
    candidatesByWaiter.remove(waiter);
  }

  boolean isWaiting(T waiter) {
    return candidatesByWaiter.containsKey(waiter);
  }

  /** Ends the waits that the release of this session's locks may have satisfied. */
  void release(T holder) {
    candidatesByWaiter.values().removeIf(candidates -> candidates.contains(holder));
  }

  /** Returns whether the waiter is on a cycle, and no running session could end its wait. */
  boolean isDeadlocked(T waiter) {
    Set<T> reached = new HashSet<>();
    Deque<T> pending = new ArrayDeque<>(List.of(waiter));
    while (!pending.isEmpty()) {
      List<T> candidates = candidatesByWaiter.get(pending.pop());
      if (candidates == null) {
        return false;
      }
      candidates.stream().filter(reached::add).forEach(pending::push);
    }
    return reached.contains(waiter);
  }
}
