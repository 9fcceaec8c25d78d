package dev.faultline.protocols.coordination;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The configuration of the servers and sessions of a coordination service. */
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set lease for the sessions of clients, or electionTimeout for the leader")
public record EnsembleConfig(
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(LEASE) Duration lease,
    @About(HEARTBEAT) Duration heartbeat,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  /** The help text of the setting {@code lease}, which several configurations share. */
  public static final String LEASE =
      "The session timeout: how long a session lasts after the last heartbeat that a leader received; at least two heartbeats. On a slow network the default is eight round trips; if that is too short, four heartbeats.";

  public static final String HEARTBEAT = "How often a client renews its session; at least 1ms.";
  public static final String CLOCK_ERROR =
      "The maximum clock drift that clients assume; 0% to 30%.";

  public static final EnsembleConfig DEFAULT = fitting(Duration.ZERO);

  private static final Drift MAX_CLOCK_ERROR = Drift.parse("30%");

  public EnsembleConfig(
      LogKind log,
      DurationRange electionTimeout,
      int snapshotEvery,
      Duration lease,
      Duration heartbeat,
      Duration clientRetry) {
    this(log, electionTimeout, snapshotEvery, lease, heartbeat, clientRetry, Optional.empty());
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static EnsembleConfig fitting(Duration roundTrip) {
    return new EnsembleConfig(
        LogKind.RAFT,
        DurationRange.parse("300ms..600ms"),
        100_000,
        Waits.fitting(Duration.ofSeconds(1), 8, roundTrip),
        Duration.ofMillis(250),
        Waits.fitting(Duration.ofMillis(50), 3, roundTrip));
  }

  /** Lengthens the lease in {@code config} if it is the default and too short for the heartbeat. */
  public <C extends Record> C withFittingLease(C config, Set<String> stated) {
    return Waits.lengthened(
        config, "lease", stated, heartbeat.multipliedBy(2), heartbeat.multipliedBy(4));
  }

  /** Throws an {@link IllegalArgumentException} that begins with the name of an invalid setting. */
  public void check() {
    logSettings().check();
    SharedSettings.checkCompactEvery(compactEvery);
    Require.atLeast(Duration.ofMillis(1), "heartbeat", heartbeat);
    Require.withinADay("lease", lease);
    Duration minimum = heartbeat.multipliedBy(2);
    if (lease.compareTo(minimum) < 0) {
      throw new IllegalArgumentException(
          "lease must be at least two heartbeats, "
              + Durations.format(minimum)
              + ", or sessions expire between heartbeats, got "
              + Durations.format(lease));
    }
  }

  /** Rejects a clock drift so high that a lease of two heartbeats could end within one. */
  public static void checkClocks(Drift clockError) {
    if (clockError.partsPerBillion() < 0
        || clockError.partsPerBillion() > MAX_CLOCK_ERROR.partsPerBillion()) {
      throw new IllegalArgumentException(
          "clockError must be 0% to " + MAX_CLOCK_ERROR + ", got " + clockError);
    }
  }

  /** Rejects an upgrade after which old and new servers could not run together. */
  public void checkUpgrade(EnsembleConfig upgraded) {
    if (log != upgraded.log || !lease.equals(upgraded.lease)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change 'log' or 'lease': clients rely on both, whichever server is the leader");
    }
    logSettings().checkUpgrade(upgraded.logSettings());
  }

  LogSettings logSettings() {
    return new LogSettings(electionTimeout, snapshotEvery, clientRetry);
  }
}
