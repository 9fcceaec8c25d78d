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
 * Who holds which keys of a participant. A transaction gets all of its keys at once, or waits.
 * Those that wait are served in the order of their age, and no younger one takes a key that they
 * want: who needs several would never find all of them free.
 */
final class Locks {
  private static final Comparator<Request> ORDER =
      Comparator.comparing(Request::age).thenComparing(Request::id);

  private final LockPolicy policy;

  /** Those that hold keys or wait for some; looked up only. */
  private final Map<Txid, Request> requests = new HashMap<>();

  /** By key; looked up only. */
  private final Map<String, Request> held = new HashMap<>();

  private final SortedSet<Request> waiting = new TreeSet<>(ORDER);

  /** Who waits for a key, by key; looked up only. */
  private final Map<String, SortedSet<Request>> queues = new HashMap<>();

  /**
   * A wish for keys.
   *
   * @param age of the transaction, which keeps it when it is tried again
   */
  record Request(Txid id, Txid age, SortedSet<String> keys) {}

  /** What becomes of a request. */
  enum Answer {
    GRANTED,
    WAITS,
    /** An older transaction is in its way, or may be soon. */
    DIES
  }

  Locks(LockPolicy policy) {
    this.policy = policy;
  }

  Answer request(Request request) {
    Request rival = rivalOf(request);
    if (rival == null) {
      grant(request);
      return Answer.GRANTED;
    }
    if (!mayWaitFor(request, rival)) {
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

  /** The oldest one that holds a key of a request, or waits for one and comes first. */
  private @Nullable Request rivalOf(Request request) {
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

  private boolean mayWaitFor(Request request, Request rival) {
    return policy == LockPolicy.TIME_LIMIT || request.age().compareTo(rival.age()) < 0;
  }

  /** Takes the keys, whoever had them: for a transaction that held them before a crash. */
  void grant(Request request) {
    requests.put(request.id(), request);
    request.keys().forEach(key -> held.put(key, request));
  }

  /** A transaction is over, or gave up waiting. */
  void release(Txid id) {
    Request over = requests.remove(id);
    if (over != null) {
      over.keys().forEach(key -> held.remove(key, over));
      leaveQueues(over);
    }
  }

  /**
   * Serves those that wait.
   *
   * @param dying gets those that may not wait for whoever was served before them
   * @return those that have their keys now
   */
  List<Txid> serve(List<Txid> dying) {
    List<Txid> served = new ArrayList<>();
    for (Request request : List.copyOf(waiting)) {
      Request rival = rivalOf(request);
      if (rival == null) {
        leaveQueues(request);
        grant(request);
        served.add(request.id());
      } else if (!mayWaitFor(request, rival)) {
        leaveQueues(request);
        requests.remove(request.id());
        dying.add(request.id());
      }
    }
    return served;
  }

  /** How many keys are held. */
  long count() {
    return held.size();
  }
}
