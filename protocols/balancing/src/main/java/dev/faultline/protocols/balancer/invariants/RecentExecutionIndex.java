package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.RequestId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A bounded index of recent executions by request. Invariants share one instance for speed. */
final class RecentExecutionIndex {
  static final int CAPACITY = 1 << 12;

  /** Enough that most chains are empty, because each entry of one costs several cache misses. */
  private static final int CHAINS = 4 * CAPACITY;

  // A ring buffer of executions, numbered from 1. Entries with the same hash are chained, latest
  // first. A chain ends where the ring has been overwritten, so nothing needs to be removed.
  private final Sighting[] ring = new Sighting[CAPACITY];
  private final long[] keys = new long[CAPACITY];
  private final long[] earlier = new long[CAPACITY];
  private final long[] latest = new long[CHAINS];
  private long count;
  private @Nullable Invariant writer;

  /** Adds an execution. Every invariant calls this, so only the calls of the first one count. */
  void add(Invariant caller, Executed executed, Verdicts verdicts) {
    if (writer == null) {
      writer = caller;
    }
    if (writer.equals(caller)) {
      long key = key(executed.request());
      int slot = slot(++count);
      ring[slot] = verdicts.sighting();
      keys[slot] = key;
      earlier[slot] = latest[chainOf(key)];
      latest[chainOf(key)] = count;
    }
  }

  /** Returns the executions of a request, latest first. */
  List<Sighting> of(RequestId request) {
    long key = key(request);
    return chain(latest[chainOf(key)], key, request);
  }

  /** Returns the earlier executions of the request that was added last, latest first. */
  List<Sighting> before(Executed added) {
    return chain(earlier[slot(count)], keys[slot(count)], added.request());
  }

  private List<Sighting> chain(long first, long key, RequestId request) {
    List<Sighting> found = List.of();
    long overwritten = Math.max(0, count - CAPACITY);
    for (long number = first; number > overwritten; number = earlier[slot(number)]) {
      if (keys[slot(number)] == key
          && ((Executed) ring[slot(number)].fact()).request().equals(request)) {
        found = found.isEmpty() ? new ArrayList<>() : found;
        found.add(ring[slot(number)]);
      }
    }
    return found;
  }

  static long key(RequestId request) {
    return request.client().key() + request.number();
  }

  private static int chainOf(long key) {
    return (int) key & (CHAINS - 1);
  }

  static int slot(long number) {
    return (int) number & (CAPACITY - 1);
  }
}
