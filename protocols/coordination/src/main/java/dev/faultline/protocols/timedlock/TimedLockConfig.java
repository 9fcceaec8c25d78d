package dev.faultline.protocols.timedlock;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** How a lock that runs out by itself is set up. */
public record TimedLockConfig(
    @About(
            "How long a server keeps a lock that is not released; 10ms to 24h. Holders leave a quarter of it unused. On a slow network the default is twenty round trips.")
        Duration lease,
    @About(
            "How long a client waits before it tries again for a lock that it did not get; drawn anew each time.")
        DurationRange backOff,
    @About(
            "How long a client waits for an answer before it tries again; 1ms at least. On a slow network the default is three round trips.")
        Duration clientRetry,
    @About(
            "What a holder does with work that would last into the last quarter of the lease: refuse it, as when left out, or begin it, so that the lock may run out under it.")
        Optional<LongWork> longWork,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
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

  /** Creates a configuration without compaction. */
  public TimedLockConfig(
      Duration lease, DurationRange backOff, Duration clientRetry, Optional<LongWork> longWork) {
    this(lease, backOff, clientRetry, longWork, Optional.empty());
  }

  /** One whose holders refuse work that would not fit. */
  public TimedLockConfig(Duration lease, DurationRange backOff, Duration clientRetry) {
    this(lease, backOff, clientRetry, Optional.empty());
  }

  /** The default on a network with such round trips. */
  public static TimedLockConfig fitting(Duration roundTrip) {
    return new TimedLockConfig(
        Waits.fitting(Duration.ofSeconds(1), 20, roundTrip),
        DurationRange.parse("10ms..50ms"),
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip));
  }

  boolean beginsLongWork() {
    return longWork.equals(Optional.of(LongWork.BEGIN));
  }

  /** For how long after asking a client counts on a lock: time is left for all that may be late. */
  Duration validity() {
    return lease.minus(lease.dividedBy(4));
  }

  /**
   * The longest pause of a holder, and the longest way of its write. With clocks that are off by
   * {@link #clockError} both ways, the two stay within what the validity leaves of the lease.
   */
  Duration bound() {
    return lease.dividedBy(10);
  }

  /** How much faster or slower than true time a clock may run. */
  static Drift clockError() {
    return Drift.parse("1%");
  }
}
