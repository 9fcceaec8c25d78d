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
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** How the servers of a coordination service and their sessions are set up. */
public record EnsembleConfig(
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(LEASE) Duration lease,
    @About(HEARTBEAT) Duration heartbeat,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  /** What the settings of systems on such servers say of themselves. */
  public static final String LEASE =
      "How long a session lasts after the last heartbeat that a leader heard; two heartbeats at least. On a slow network the default is eight round trips; where it would be too short, four heartbeats.";

  public static final String HEARTBEAT = "How often a client renews its session; 1ms at least.";
  public static final String CLOCK_ERROR =
      "How much faster or slower a clock runs at most, as far as clients rely on it; 0% to 30%.";

  public static final EnsembleConfig DEFAULT = fitting(Duration.ZERO);

  private static final Drift GREATEST_ERROR = Drift.parse("30%");

  /** Creates a configuration without compaction. */
  public EnsembleConfig(
      LogKind log,
      DurationRange electionTimeout,
      int snapshotEvery,
      Duration lease,
      Duration heartbeat,
      Duration clientRetry) {
    this(log, electionTimeout, snapshotEvery, lease, heartbeat, clientRetry, Optional.empty());
  }

  /** The default on a network with such round trips. */
  public static EnsembleConfig fitting(Duration roundTrip) {
    return new EnsembleConfig(
        LogKind.RAFT,
        DurationRange.parse("300ms..600ms"),
        100_000,
        Waits.fitting(Duration.ofSeconds(1), 8, roundTrip),
        Duration.ofMillis(250),
        Waits.fitting(Duration.ofMillis(50), 3, roundTrip));
  }

  /** A configuration with these settings among its own, whose default lease fits the heartbeat. */
  public <C extends Record> C withFittingLease(C config, Set<String> stated) {
    return Waits.lengthened(
        config, "lease", stated, heartbeat.multipliedBy(2), heartbeat.multipliedBy(4));
  }

  /**
   * Makes sure that the settings work together.
   *
   * @throws IllegalArgumentException when they do not, beginning with the name of one
   */
  public void check() {
    logSettings().check();
    SharedSettings.checkCompactEvery(compactEvery);
    Require.atLeast(Duration.ofMillis(1), "heartbeat", heartbeat);
    Require.withinADay("lease", lease);
    Duration least = heartbeat.multipliedBy(2);
    if (lease.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          "lease is at least two heartbeats, "
              + Durations.format(least)
              + ", or sessions end between them, got "
              + Durations.format(lease));
    }
  }

  /**
   * Limits how wrong clocks may be: what is left of two heartbeats then is still more than one.
   *
   * @throws IllegalArgumentException when they may be more wrong
   */
  public static void checkClocks(Drift clockError) {
    if (clockError.partsPerBillion() < 0
        || clockError.partsPerBillion() > GREATEST_ERROR.partsPerBillion()) {
      throw new IllegalArgumentException(
          "clockError is 0% to " + GREATEST_ERROR + ", got " + clockError);
    }
  }

  /**
   * Makes sure that servers with these settings and with others get along.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public void checkUpgrade(EnsembleConfig upgraded) {
    if (log != upgraded.log || !lease.equals(upgraded.lease)) {
      throw new IllegalArgumentException(
          "an upgrade keeps log and lease: clients count on both, whichever server leads");
    }
    logSettings().checkUpgrade(upgraded.logSettings());
  }

  LogSettings logSettings() {
    return new LogSettings(electionTimeout, snapshotEvery, clientRetry);
  }
}
