package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The configuration of a lock that expires after a fixed lease. */
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set lease, the time after which a lock that is not released expires")
public record TimedLockConfig(
    @About(
            "How long a server keeps a lock that is not released; 10ms to 24h, and holders leave the last quarter unused as a safety margin. On a slow network the default is twenty round trips.")
        Duration lease,
    @About(
            "How long a client waits before it retries a lock that it did not get; drawn at random for each retry.")
        @Alias("backoff")
        DurationRange backOff,
    @About(
            "How long a client waits for a response before it retries; at least 1ms. On a slow network the default is three round trips.")
        Duration clientRetry,
    @About(
            "What a holder does with work that would extend into the last quarter of the lease: refuse it (the default), or begin it, although the lock may expire during the work.")
        Optional<LongWork> longWork,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery) {
  public static final TimedLockConfig DEFAULT = fitting(Duration.ZERO);

  /** What a holder does with work that would not fit into its lease. */
  public enum LongWork {
    REFUSE,
    BEGIN
  }

  public TimedLockConfig {
    Require.atLeast(Duration.ofMillis(10), "lease", lease);
    Require.positive("backOff", backOff.min());
    Require.withinADay("backOff", backOff.max());
    Require.atLeast(Duration.ofMillis(1), "clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static TimedLockConfig fitting(Duration roundTrip) {
    return new TimedLockConfig(
        Waits.fitting(Duration.ofSeconds(1), 20, roundTrip),
        DurationRange.parse("10ms..50ms"),
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip),
        Optional.empty(),
        Optional.empty());
  }

  boolean beginsLongWork() {
    return longWork.equals(Optional.of(LongWork.BEGIN));
  }

  /** Returns how long a client relies on a lock after its request: the lease less a margin. */
  Duration validity() {
    return lease.minus(lease.dividedBy(4));
  }

  /**
   * Returns the longest tolerated pause of a holder, and the longest tolerated delay of its write.
   * Both together fit in the lease's safety margin, even with the maximum clock drift.
   */
  Duration maxDelay() {
    return lease.dividedBy(10);
  }

  static Drift maxClockDrift() {
    return Drift.parse("1%");
  }
}
