package dev.faultline.protocols.balancer.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.balancer.BalancerFact.Executed;
import dev.faultline.protocols.balancer.RequestId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of the latest executions, by request, so that memory does not grow with a run.
 * Invariants share one: every request passes through it.
 */
final class RecentExecutions {
  static final int REMEMBERED = 1 << 12;

  // A ring of executions, numbered from 1. Those with the same hash are chained, the latest first;
  // a chain ends where the ring has been written over, so nothing is ever removed.
  private final Sighting[] ring = new Sighting[REMEMBERED];
  private final long[] keys = new long[REMEMBERED];
  private final long[] earlier = new long[REMEMBERED];
  private final long[] latest = new long[REMEMBERED];
  private long count;
  private @Nullable Invariant writer;

  /** Adds the execution that is being judged. Of several invariants, the first does so. */
  void add(Invariant judge, Executed executed, Verdicts verdicts) {
    if (writer == null) {
      writer = judge;
    }
    if (writer.equals(judge)) {
      long key = key(executed.request());
      int place = place(++count);
      ring[place] = verdicts.sighting();
      keys[place] = key;
      earlier[place] = latest[place(key)];
      latest[place(key)] = count;
    }
  }

  /** Those of a request, the latest first. */
  List<Sighting> of(RequestId request) {
    long key = key(request);
    return chain(latest[place(key)], key, request);
  }

  /** Those of the same request before the one that was added last, the latest first. */
  List<Sighting> before(Executed added) {
    return chain(earlier[place(count)], keys[place(count)], added.request());
  }

  private List<Sighting> chain(long first, long key, RequestId request) {
    List<Sighting> found = List.of();
    long forgotten = Math.max(0, count - REMEMBERED);
    for (long number = first; number > forgotten; number = earlier[place(number)]) {
      if (keys[place(number)] == key
          && ((Executed) ring[place(number)].fact()).request().equals(request)) {
        found = found.isEmpty() ? new ArrayList<>() : found;
        found.add(ring[place(number)]);
      }
    }
    return found;
  }

  static long key(RequestId request) {
    return request.client().key() + request.number();
  }

  static int place(long number) {
    return (int) number & (REMEMBERED - 1);
  }
}
