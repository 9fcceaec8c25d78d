package dev.faultline.protocols.leaderless.server;

import dev.faultline.protocols.leaderless.config.SpeculativeRetry;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** How long a coordinator waits before it sends a read to one more replica. */
final class SpeculativeRetryDelay {
  private static final int WINDOW = 1024;
  private static final int REFRESH_EVERY = 256;

  private final SpeculativeRetry policy;
  private final long[] latencies;
  private long samples;
  private Duration delay;

  /** A percentile is half the read timeout until a read has been measured. */
  SpeculativeRetryDelay(SpeculativeRetry policy, Duration readTimeout) {
    this.policy = policy;
    boolean adapts = policy.kind() == SpeculativeRetry.Kind.PERCENTILE;
    this.latencies = new long[adapts ? WINDOW : 0];
    this.delay =
        adapts ? readTimeout.dividedBy(2) : Duration.ofNanos(Math.round(policy.amount() * 1e6));
  }

  /** Returns the delay; empty for never. */
  Optional<Duration> current() {
    return policy.kind() == SpeculativeRetry.Kind.NONE ? Optional.empty() : Optional.of(delay);
  }

  void record(long latencyNanos) {
    if (latencies.length == 0) {
      return;
    }
    latencies[(int) (samples++ % WINDOW)] = latencyNanos;
    if (samples % REFRESH_EVERY == 0 || Long.bitCount(samples) == 1) {
      long[] sorted = Arrays.copyOf(latencies, (int) Math.min(samples, WINDOW));
      Arrays.sort(sorted);
      // A read that takes exactly as long as the percentile is not slow.
      delay =
          Duration.ofNanos(sorted[(int) Math.ceil(policy.amount() * sorted.length / 100) - 1] + 1);
    }
  }
}
