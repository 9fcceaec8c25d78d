package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.FixedTimeoutDetector;
import dev.faultline.protocols.detector.PhiAccrual;
import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.detector.Suspicion;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Defaults;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The configuration of primaries, backups and monitors. */
@UnknownKeyHint(
    keys = "replicas",
    advice =
        "set system.nodes and groups; the servers are divided among the groups, and each holds a replica")
public record PrimaryBackupConfig(
    @About(
            "The replication mode: before it responds, a primary waits for all in-sync backups, for the number set by acknowledgements, or for none.")
        Mode mode,
    @About(
            "The number of groups over which the keys are sharded. Each has its own primary, and the servers are divided among them in order.")
        @Alias("shards")
        int groups,
    @About(
            "The minimum number of in-sync servers in a group, including the primary. The default is half of the group, rounded up, and more than acknowledgements if that is above 1.")
        Optional<Integer> minInSync,
    @About(
            "What clients do when a group has not responded for twice the failureTimeout: fail its operations, or send them to any other server (hinted handoff), which is not linearizable.")
        Unreachable whenUnreachable,
    @About("How often a primary sends heartbeats to monitors and backups; at least 1ms.")
        Duration heartbeat,
    @About("The monitors' failure detector: a fixed failureTimeout, or phi accrual.")
        Detector detector,
    @About(
            "How long a server may be unresponsive before it is suspected; at least two heartbeats. On a slow network the default is five round trips; if that is too short, five heartbeats.")
        Duration failureTimeout,
    @About("The settings of the phi accrual failure detector.") PhiSettings phi,
    @About(
            "How long an asynchronous primary may respond after sending a heartbeat that a majority of monitors acknowledged; at least two heartbeats. On a slow network the default is four round trips; if that is too short, 4/5 of the failureTimeout.")
        Duration lease,
    @About("Whether and when the first server of a group becomes its primary again.")
        Failback failback,
    @About("The maximum number of writes in one message between servers; 1 to 100000.")
        @Alias("entriesPerAppend")
        int batch,
    @About(
            "The minimum number of writes that a server retains for lagging backups; 1 to 1000000. A backup that is further behind gets a snapshot.")
        int logLength,
    @About(
            "The size in bytes of a write, and of a key in a snapshot, on links with a bandwidth; 0 to 100000000.")
        @PlainUnit("bytes")
        @Alias("valueSize")
        int writeBytes,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow network the default is four round trips.")
        Duration clientRetry,
    @About(
            "How many in-sync backups must acknowledge a semi-synchronous write; all of them if fewer are in sync. At least 1, and at most the number of backups in a group.")
        int acknowledgements) {
  public static final PrimaryBackupConfig DEFAULT = fitting(Duration.ZERO);

  public enum Detector {
    FIXED,
    PHI
  }

  /** What clients do when a group is unreachable: fail, or use hinted handoff. */
  public enum Unreachable {
    REFUSE,
    DIVERGE
  }

  public record Failback(
      @About("Whether a primary hands over to the first server of its group.") boolean enabled,
      @About("How long the first server must be in sync before the handover; 0s to 24h.")
          Duration after) {
    @Defaults public static final Failback DEFAULT = new Failback(true, Duration.ofSeconds(2));

    public Failback {
      Require.withinADay("after", after);
    }
  }

  public PrimaryBackupConfig {
    Require.atLeast(1, "groups", groups);
    Require.atLeast(1, "acknowledgements", acknowledgements);
    minInSync.ifPresent(least -> Require.atLeast(1, "minInSync", least));
    Require.atLeast(Duration.ofMillis(1), "heartbeat", heartbeat);
    Require.between("batch", batch, 1, 100_000);
    Require.between("logLength", logLength, 1, 1_000_000);
    Require.between("writeBytes", writeBytes, 0, 100_000_000);
    Require.positive("clientRetry", clientRetry);
    Require.withinADay("clientRetry", clientRetry);
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static PrimaryBackupConfig fitting(Duration roundTrip) {
    return new PrimaryBackupConfig(
        Mode.SYNCHRONOUS,
        1,
        Optional.empty(),
        Unreachable.REFUSE,
        Duration.ofMillis(100),
        Detector.FIXED,
        Waits.fitting(Duration.ofMillis(500), 5, roundTrip),
        PhiSettings.DEFAULT,
        Waits.fitting(Duration.ofMillis(400), 4, roundTrip),
        Failback.DEFAULT,
        256,
        1000,
        1000,
        Waits.fitting(Duration.ofMillis(200), 4, roundTrip),
        1);
  }

  /** Rejects timeouts that are shorter than two heartbeat intervals. */
  public void requireTimeForHeartbeats() {
    requireTwoHeartbeats("failureTimeout", failureTimeout);
    if (hasLeases()) {
      requireTwoHeartbeats("lease", lease);
    }
  }

  private void requireTwoHeartbeats(String what, Duration wait) {
    Duration least = heartbeat.multipliedBy(2);
    Require.withinADay(what, wait);
    if (wait.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          what
              + " must be at least two heartbeats, "
              + Durations.format(least)
              + ", got "
              + Durations.format(wait));
    }
  }

  /** Only asynchronous primaries need leases; in other modes, backups fence a deposed primary. */
  public boolean hasLeases() {
    return mode == Mode.ASYNCHRONOUS;
  }

  /** Returns the clock drift that {@link #leaseAtMonitors} tolerates. */
  public ClockAssumption clocks() {
    return hasLeases() ? new ClockAssumption.Rates(Drift.parse("10%")) : new ClockAssumption.None();
  }

  /**
   * Returns how long monitors wait for a primary's lease to expire: 5/4 of the lease. That factor
   * exceeds 1.1/0.9, the speed ratio of a clock that is 10% fast to one that is 10% slow.
   */
  public Duration leaseAtMonitors() {
    return hasLeases() ? lease.multipliedBy(5).dividedBy(4) : Duration.ZERO;
  }

  /** Returns how long a promotion may take before other nodes give up on it. */
  Duration promotionTimeout() {
    return failureTimeout.multipliedBy(2);
  }

  /** Returns the minimum size of the in-sync set for a group of the given size. */
  public int leastInSync(int servers) {
    int half = (servers + 1) / 2;
    return minInSync.orElse(awaitedBackups() > 1 ? Math.max(half, awaitedBackups() + 1) : half);
  }

  /** Returns {@code acknowledgements} in semi-synchronous mode, and 1 in the other modes. */
  public int awaitedBackups() {
    return mode == Mode.SEMI_SYNCHRONOUS ? acknowledgements : 1;
  }

  Suspicion suspicion(long now) {
    return switch (detector) {
      case FIXED -> new FixedTimeoutDetector(failureTimeout, now);
      case PHI -> new PhiAccrual(phi, heartbeat, failureTimeout, now);
    };
  }

  /** Returns the longest time that a monitor can take to suspect a failed primary. */
  public Duration longestSilence() {
    return switch (detector) {
      case FIXED -> failureTimeout;
      case PHI -> phi.longestSilence(failureTimeout);
    };
  }
}
