package dev.faultline.protocols.transactions.commitment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A participant's lock table. A transaction acquires all its keys at once, or waits. Waiters are
 * served oldest first, and younger transactions cannot take a key that they want; otherwise a
 * transaction with several keys could starve.
 */
final class ParticipantLockTable {
  private static final Comparator<Request> ORDER =
      Comparator.comparing(Request::age).thenComparing(Request::id);

  private final LockPolicy policy;

  /** The requests that hold or wait for locks; never iterated. */
  private final Map<Txid, Request> requests = new HashMap<>();

  /** The holder of each key; never iterated. */
  private final Map<String, Request> held = new HashMap<>();

  private final SortedSet<Request> waiting = new TreeSet<>(ORDER);

  /** The waiters for each key; never iterated. */
  private final Map<String, SortedSet<Request>> queues = new HashMap<>();

  /**
   * A lock request.
   *
   * @param age the id of the transaction's first attempt, which retries keep
   */
  record Request(Txid id, Txid age, SortedSet<String> keys) {}

  enum Answer {
    GRANTED,
    WAITS,
    /** The request must abort, because an older transaction holds or waits for one of its keys. */
    DIES
  }

  ParticipantLockTable(LockPolicy policy) {
    this.policy = policy;
  }

  Answer request(Request request) {
    Request blocker = blockerOf(request);
    if (blocker == null) {
      grant(request);
      return Answer.GRANTED;
    }
    if (!mayWaitFor(request, blocker)) {
      return Answer.DIES;
    }
    queueUp(request);
    return Answer.WAITS;
  }

  private void queueUp(Request request) {
    requests.put(request.id(), request);
    waiting.add(request);
    for (String key : request.keys()) {
      queues.computeIfAbsent(key, each -> new TreeSet<>(ORDER)).add(request);
    }
  }

  private void leaveQueues(Request request) {
    if (waiting.remove(request)) {
      for (String key : request.keys()) {
        queues.computeIfPresent(
            key,
            (same, queue) -> {
              queue.remove(request);
              return queue.isEmpty() ? null : queue;
            });
      }
    }
  }

  /** Returns the oldest request that holds one of the keys, or is ahead in the queue for one. */
  private @Nullable Request blockerOf(Request request) {
    Request oldest = null;
    for (String key : request.keys()) {
      oldest = older(oldest, held.get(key));
      SortedSet<Request> queue = queues.get(key);
      if (queue != null && ORDER.compare(queue.first(), request) < 0) {
        oldest = older(oldest, queue.first());
      }
    }
    return oldest;
  }

  private static @Nullable Request older(@Nullable Request one, @Nullable Request other) {
    return one == null || (other != null && ORDER.compare(other, one) < 0) ? other : one;
  }

  private boolean mayWaitFor(Request request, Request blocker) {
    return policy == LockPolicy.TIME_LIMIT || request.age().compareTo(blocker.age()) < 0;
  }

  /** Grants the locks unconditionally, as needed during recovery. */
  void grant(Request request) {
    requests.put(request.id(), request);
    request.keys().forEach(key -> held.put(key, request));
  }

  /** Releases a transaction's locks, or ends its wait. */
  void release(Txid id) {
    Request over = requests.remove(id);
    if (over != null) {
      over.keys().forEach(key -> held.remove(key, over));
      leaveQueues(over);
    }
  }

  /**
   * Grants locks to the waiters that can have them.
   *
   * @param dying receives the waiters that must abort under wait-die
   * @return the transactions that acquired their locks
   */
  List<Txid> serve(List<Txid> dying) {
    List<Txid> served = new ArrayList<>();
    for (Request request : List.copyOf(waiting)) {
      Request blocker = blockerOf(request);
      if (blocker == null) {
        leaveQueues(request);
        grant(request);
        served.add(request.id());
      } else if (!mayWaitFor(request, blocker)) {
        leaveQueues(request);
        requests.remove(request.id());
        dying.add(request.id());
      }
    }
    return served;
  }

  long count() {
    return held.size();
  }
}
