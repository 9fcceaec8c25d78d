package dev.faultline.protocols.kafka.rpc;

import dev.faultline.protocols.kafka.config.ClientConfig;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Exponential backoff with 20% jitter, as in Kafka's clients (KIP-580). */
public record Backoff(Duration initial, Duration max) {
  private static final double JITTER = 0.2;
  private static final int MAX_DOUBLINGS = 40;

  /** A retry takes time even without a backoff, or virtual time could stall. */
  private static final long MIN_NANOS = 100_000;

  public static Backoff ofRetries(ClientConfig config) {
    return new Backoff(config.retryBackoff(), config.retryBackoffMax());
  }

  public static Duration atLeastMinimum(Duration wait) {
    return wait.toNanos() < MIN_NANOS ? Duration.ofNanos(MIN_NANOS) : wait;
  }

  /** Returns the wait after a failure that this many others preceded. */
  public long nanos(int earlierFailures, RandomGenerator random) {
    if (max.compareTo(initial) <= 0) {
      return Math.max(MIN_NANOS, max.toNanos());
    }
    double most = (double) max.toNanos();
    double grown =
        Math.min(
            most, Math.scalb((double) initial.toNanos(), Math.min(earlierFailures, MAX_DOUBLINGS)));
    return Math.max(
        MIN_NANOS, (long) Math.min(most, grown * random.nextDouble(1 - JITTER, 1 + JITTER)));
  }
}
