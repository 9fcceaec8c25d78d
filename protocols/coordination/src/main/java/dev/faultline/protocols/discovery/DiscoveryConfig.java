package dev.faultline.protocols.discovery;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;

/** How the registry, the instances of the service and those who call them are set up. */
public record DiscoveryConfig(
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(EnsembleConfig.LEASE) Duration lease,
    @About(EnsembleConfig.HEARTBEAT) Duration heartbeat,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(EnsembleConfig.CLOCK_ERROR) Drift clockError,
    @About(
            "The time to live: how long a client uses the endpoints that it asked for; 1ms at least, or 0s for no cache, so that each operation asks the registry. On a slow network the default is six round trips.")
        Duration ttl,
    @About(
            "Do clients also watch the registry, and drop their endpoints as soon as they hear of a change?")
        boolean watch,
    @About(
            "How often an instance checks that its disk works; a check fails that is not done by the next. 1ms at least.")
        Duration checkEvery,
    @About(
            "How long a client waits for an instance that it called; 1ms at least. On a slow network the default is three round trips.")
        Duration callTimeout) {
  public static final DiscoveryConfig DEFAULT = fitting(Duration.ZERO);

  public DiscoveryConfig {
    EnsembleConfig.checkClocks(clockError);
    Require.withinADay("ttl", ttl);
    if (ttl.isPositive() && ttl.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(
          "ttl is at least 1ms, or 0s for no cache, got " + Durations.format(ttl));
    }
    Require.atLeast(Duration.ofMillis(1), "checkEvery", checkEvery);
    Require.atLeast(Duration.ofMillis(1), "callTimeout", callTimeout);
  }

  /** The default on a network with such round trips. */
  public static DiscoveryConfig fitting(Duration roundTrip) {
    EnsembleConfig usual = EnsembleConfig.fitting(roundTrip);
    return new DiscoveryConfig(
        usual.log(),
        usual.electionTimeout(),
        usual.snapshotEvery(),
        usual.lease(),
        usual.heartbeat(),
        usual.clientRetry(),
        Drift.parse("1%"),
        Waits.fitting(Duration.ofSeconds(1), 6, roundTrip),
        false,
        Duration.ofMillis(500),
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip));
  }

  /** What it says of servers and sessions. */
  public EnsembleConfig ensemble() {
    return new EnsembleConfig(log, electionTimeout, snapshotEvery, lease, heartbeat, clientRetry);
  }

  /** Does an answer of the registry serve more operations than the one that asked? */
  boolean caches() {
    return !ttl.isZero();
  }

  /** The time to live on a clock that may be slow. */
  long ttlOnSlowClockNanos() {
    return (long) (ttl.toNanos() * (1 - clockError.partsPerBillion() / 1e9));
  }
}
