package com.example.outbox;

import dev.faultline.values.About;

/** The settings of the outbox pipeline. */
public record OutboxConfig(
    @About("How long a relay's lease lasts, in milliseconds.") int leaseMs,
    @About("The wait after a poll or fetch that found nothing, in milliseconds.")
        int pollIntervalMs,
    @About("The wait for a response before a retry, in milliseconds.") int requestTimeoutMs,
    @About("The most events that a relay publishes at once.") int batchSize,
    @About("How many event ids the consumer remembers.") int deduplicationWindow,
    @About("The log records between snapshots; 0 for no snapshots.") int compactEvery) {
  public OutboxConfig {
    requireAtLeast("leaseMs", leaseMs, 50);
    requireAtLeast("pollIntervalMs", pollIntervalMs, 10);
    requireAtLeast("requestTimeoutMs", requestTimeoutMs, 20);
    requireAtLeast("batchSize", batchSize, 1);
    requireAtLeast("compactEvery", compactEvery, 0);
  }

  private static void requireAtLeast(String name, int value, int least) {
    if (value < least) {
      throw new IllegalArgumentException(name + " must be at least " + least + ", got " + value);
    }
  }
}
