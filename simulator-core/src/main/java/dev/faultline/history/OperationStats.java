package dev.faultline.history;

import org.apiguardian.api.API;

/**
 * What a gate needs to know about a set of operations, in constant space.
 *
 * @param latencies of those that succeeded
 * @param unanswered how long those waited that timed out, never started or were still open
 */
@API(status = API.Status.STABLE)
public record OperationStats(ClassCounts counts, Latencies latencies, Latencies unanswered) {
  /** The statistics of no operations. */
  public static OperationStats empty() {
    return new OperationStats(new ClassCounts(), Latencies.fine(), Latencies.fine());
  }

  /** Adds one more entry. */
  public void add(LedgerEntry entry) {
    counts.add(entry);
    if (entry.succeeded()) {
      latencies.add(entry.latency());
    } else if (entry.isUnanswered()) {
      unanswered.add(entry.latency());
    }
  }
}
