package dev.faultline.cli.importer.traces;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * The handling of one request by one endpoint.
 *
 * @param failed as the endpoint or its caller saw it, unless the caller only stopped waiting
 * @param attempts the calls that it made, in order of start
 */
record Request(Address address, RecordedSpan span, boolean failed, List<Request.Attempt> attempts) {

  record Address(String service, String endpoint) implements Comparable<Address> {
    private static final Comparator<Address> ORDER =
        Comparator.comparing(Address::service).thenComparing(Address::endpoint);

    @Override
    public int compareTo(Address other) {
      return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
      return service + "/" + endpoint;
    }
  }

  /**
   * An attempt of a call, on the caller's clock.
   *
   * @param timedOut whether it failed only because the caller stopped waiting
   * @param number 1, or more for a retry
   */
  record Attempt(
      long start, long end, boolean failed, boolean timedOut, Address callee, int number) {
    long nanos() {
      return end - start;
    }

    boolean overlaps(Attempt other) {
      return start < other.end && other.start < end;
    }
  }

  /** Returns the time in which no call was open. */
  long selfNanos() {
    long self = 0;
    long cursor = span.start();
    for (Attempt attempt : attempts) {
      self += Math.max(0, Math.min(attempt.start(), span.end()) - cursor);
      cursor = Math.max(cursor, attempt.end());
    }
    return self + Math.max(0, span.end() - cursor);
  }

  /** Returns whether its times are free of early exits, timeouts and backoffs. */
  boolean isClean() {
    return !failed && attempts.stream().noneMatch(Attempt::failed);
  }

  /**
   * Returns one attempt for each call, with the start of the first and the outcome of the last. An
   * attempt is a retry if it starts after one to the same endpoint has failed.
   */
  static List<Attempt> calls(List<Attempt> attempts) {
    List<Attempt> calls = new ArrayList<>();
    Map<Address, Queue<Integer>> failed = new HashMap<>();
    for (Attempt attempt : attempts) {
      Queue<Integer> open = failed.computeIfAbsent(attempt.callee(), callee -> new ArrayDeque<>());
      int index = calls.size();
      if (!open.isEmpty() && calls.get(open.element()).end() <= attempt.start()) {
        index = open.remove();
        Attempt earlier = calls.get(index);
        calls.set(
            index,
            new Attempt(
                earlier.start(),
                attempt.end(),
                attempt.failed(),
                attempt.timedOut(),
                attempt.callee(),
                earlier.number() + 1));
      } else {
        calls.add(attempt);
      }
      if (attempt.failed()) {
        open.add(index);
      }
    }
    return calls;
  }

  /** Returns how many attempts calls may make: one more than seen, if the last always succeeded. */
  static int attemptLimit(List<Attempt> calls) {
    int most = calls.stream().mapToInt(Attempt::number).max().orElse(1);
    boolean isReached =
        most == 1 || calls.stream().anyMatch(call -> call.number() == most && call.failed());
    return isReached ? most : most + 1;
  }
}
