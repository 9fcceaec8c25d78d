package dev.faultline.cli.importer.traces;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The handling of one request by one endpoint, with the calls that it made in order of start. */
record Request(
    Address address, RecordedSpan span, boolean isDatabase, List<Request.Attempt> attempts) {

  /** An endpoint, by names that are valid in a scenario. */
  record Address(String service, String endpoint) implements Comparable<Address> {
    @Override
    public int compareTo(Address other) {
      return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
      return service + "/" + endpoint;
    }
  }

  /**
   * A call, on the caller's clock if it recorded a client span.
   *
   * @param callee empty if the file does not show which endpoint was called
   */
  record Attempt(long start, long end, boolean failed, Optional<Address> callee) {}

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

  boolean failedItself() {
    return span.failed() && withoutRetried(attempts).stream().noneMatch(Attempt::failed);
  }

  /** Returns the attempts without the failed ones that were repeated after they had ended. */
  static List<Attempt> withoutRetried(List<Attempt> attempts) {
    List<Attempt> kept = new ArrayList<>();
    Map<Optional<Address>, Attempt> next = new HashMap<>();
    for (Attempt attempt : attempts.reversed()) {
      Attempt later = next.put(attempt.callee(), attempt);
      if (!attempt.failed() || later == null || later.start() < attempt.end()) {
        kept.add(attempt);
      }
    }
    return kept.reversed();
  }
}
