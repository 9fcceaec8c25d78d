package dev.faultline.protocols.discovery;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;

/** The configuration of the registry, the service instances and their clients. */
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set lease for the registrations of instances, or electionTimeout for the leader")
public record DiscoveryConfig(
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(EnsembleConfig.LEASE) Duration lease,
    @About(EnsembleConfig.HEARTBEAT) Duration heartbeat,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(EnsembleConfig.CLOCK_ERROR) Drift clockError,
    @About(
            "The time to live: how long a client caches endpoints; at least 1ms, or 0s for no cache, so that each operation queries the registry. On a slow network the default is six round trips.")
        Duration ttl,
    @About(
            "Whether clients also watch the registry, and invalidate their cache when they are notified of a change.")
        boolean watch,
    @About(
            "How often an instance runs a health check of its disk; a check fails if it is not done when the next one starts. At least 1ms.")
        Duration checkEvery,
    @About(
            "How long a client waits for the response of an instance; at least 1ms. On a slow network the default is three round trips.")
        @Alias("attemptTimeout")
        Duration callTimeout) {
  public static final DiscoveryConfig DEFAULT = fitting(Duration.ZERO);

  public DiscoveryConfig {
    EnsembleConfig.checkClocks(clockError);
    Require.withinADay("ttl", ttl);
    if (ttl.isPositive() && ttl.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(
          "ttl must be at least 1ms, or 0s for no cache, got " + Durations.format(ttl));
    }
    Require.atLeast(Duration.ofMillis(1), "checkEvery", checkEvery);
    Require.atLeast(Duration.ofMillis(1), "callTimeout", callTimeout);
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static DiscoveryConfig fitting(Duration roundTrip) {
    EnsembleConfig defaults = EnsembleConfig.fitting(roundTrip);
    return new DiscoveryConfig(
        defaults.log(),
        defaults.electionTimeout(),
        defaults.snapshotEvery(),
        defaults.lease(),
        defaults.heartbeat(),
        defaults.clientRetry(),
        Drift.parse("1%"),
        Waits.fitting(Duration.ofSeconds(1), 6, roundTrip),
        false,
        Duration.ofMillis(500),
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip));
  }

  public EnsembleConfig ensemble() {
    return new EnsembleConfig(log, electionTimeout, snapshotEvery, lease, heartbeat, clientRetry);
  }

  boolean caches() {
    return !ttl.isZero();
  }

  /** Returns the time to live, shortened to allow for a slow clock. */
  long ttlOnSlowClockNanos() {
    return (long) (ttl.toNanos() * (1 - clockError.partsPerBillion() / 1e9));
  }
}
