package dev.faultline.history;

/**
 * The counts and latencies that a gate needs about a set of operations, in bounded space.
 *
 * @param latencies of the operations that succeeded
 * @param unanswered the waiting times of operations that timed out, never started or were still
 *     open
 */
public record OperationStats(ClassCounts counts, Latencies latencies, Latencies unanswered) {
  public static OperationStats empty() {
    return new OperationStats(new ClassCounts(), Latencies.exact(), Latencies.exact());
  }

  public void add(LedgerEntry entry) {
    counts.add(entry);
    if (entry.succeeded()) {
      latencies.add(entry.latency());
    } else if (entry.isUnanswered()) {
      unanswered.add(entry.latency());
    }
  }
}
