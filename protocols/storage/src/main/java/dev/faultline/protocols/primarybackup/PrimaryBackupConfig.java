package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.FixedTimeout;
import dev.faultline.protocols.detector.PhiAccrual;
import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.detector.Suspicion;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Drift;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** How primaries, backups and monitors are set up. */
public record PrimaryBackupConfig(
    @About(
            "Whom a primary waits for before it answers: every backup that is in sync, as many as acknowledgements says, or none.")
        Mode mode,
    @About(
            "Among how many groups the keys are divided. Each has a primary, and its share of the servers in their order.")
        int groups,
    @About(
            "How many servers of a group stay in sync at least, the primary included; unless it is said, half of them, rounded up, and more than acknowledgements where that is above 1.")
        Optional<Integer> minInSync,
    @About(
            "What clients do once a group has not answered for twice the silence: fail its operations, or have any other server stand in, which is not linearizable.")
        Unreachable whenUnreachable,
    @About("How often a primary tells monitors and backups that it is up; 1ms at least.")
        Duration heartbeat,
    @About("How monitors come to suspect a primary: after the silence, or by phi accrual.")
        Detector detector,
    @About(
            "After how long a silent server is suspected; two heartbeats at least. On a slow network the default is five round trips; where it would be too short, five heartbeats.")
        Duration silence,
    @About("The phi accrual detector.") PhiSettings phi,
    @About(
            "For how long an asynchronous primary may answer after sending a heartbeat that a majority of monitors noted; two heartbeats at least. On a slow network the default is four round trips; where it would be too short, 4/5 of the silence.")
        Duration lease,
    @About("Whether and when the first server of a group becomes its primary again.")
        Failback failback,
    @About("How many writes one message between servers carries at most, 1 to 100000.") int batch,
    @About(
            "How many writes a server keeps at least for backups that are behind, 1 to 1000000. One that needs more gets a snapshot.")
        int logLength,
    @About(
            "The bytes of a write, and of a key in a snapshot, on links with a bandwidth; 0 to 100000000.")
        int writeBytes,
    @About(
            "How long a client waits for an answer before it asks again; above 0. On a slow network the default is four round trips.")
        Duration clientRetry,
    @About(
            "How many backups in sync have to confirm a semi-synchronous write; all of them while fewer are in sync. At least 1, and at most the backups of a group.")
        int acknowledgements) {
  public static final PrimaryBackupConfig DEFAULT = fitting(Duration.ZERO);

  /** How monitors watch a primary. */
  public enum Detector {
    FIXED,
    PHI
  }

  /** The choice between consistency and availability. */
  public enum Unreachable {
    REFUSE,
    DIVERGE
  }

  /** The way back to the preferred primary. */
  public record Failback(
      @About("Does a primary hand over to the first server of its group?") boolean enabled,
      @About("For how long that one has to be in sync before; 0s to 24h.") Duration after) {
    @Defaults public static final Failback DEFAULT = new Failback(true, Duration.ofSeconds(2));

    public Failback {
      Require.withinADay("after", after);
    }
  }

  public PrimaryBackupConfig {
    Require.atLeast(1, "groups", groups);
    Require.atLeast(1, "acknowledgements", acknowledgements);
    minInSync.ifPresent(least -> Require.atLeast(1, "minInSync", least));
    requireWait("heartbeat", heartbeat, Duration.ofMillis(1), "");
    Require.between("batch", batch, 1, 100_000);
    Require.between("logLength", logLength, 1, 1_000_000);
    Require.between("writeBytes", writeBytes, 0, 100_000_000);
    Require.positive("clientRetry", clientRetry);
    Require.withinADay("clientRetry", clientRetry);
  }

  /** One in which a semi-synchronous primary waits for one backup. */
  public PrimaryBackupConfig(
      Mode mode,
      int groups,
      Optional<Integer> minInSync,
      Unreachable whenUnreachable,
      Duration heartbeat,
      Detector detector,
      Duration silence,
      PhiSettings phi,
      Duration lease,
      Failback failback,
      int batch,
      int logLength,
      int writeBytes,
      Duration clientRetry) {
    this(
        mode,
        groups,
        minInSync,
        whenUnreachable,
        heartbeat,
        detector,
        silence,
        phi,
        lease,
        failback,
        batch,
        logLength,
        writeBytes,
        clientRetry,
        1);
  }

  /** The default on a network with such round trips. */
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
        Waits.fitting(Duration.ofMillis(200), 4, roundTrip));
  }

  /** Refuses waits that would be over between two heartbeats. */
  public void requireTimeForHeartbeats() {
    requireWait("silence", silence, heartbeat.multipliedBy(2), "two heartbeats, ");
    if (hasLeases()) {
      requireWait("lease", lease, heartbeat.multipliedBy(2), "two heartbeats, ");
    }
  }

  private static void requireWait(String what, Duration wait, Duration least, String why) {
    Require.withinADay(what, wait);
    if (wait.compareTo(least) < 0) {
      throw new IllegalArgumentException(
          what
              + " is at least "
              + why
              + Durations.format(least)
              + ", got "
              + Durations.format(wait));
    }
  }

  /** In the other modes the backups stop a deposed primary, and no clock has to be right. */
  public boolean hasLeases() {
    return mode == Mode.ASYNCHRONOUS;
  }

  /** What {@link #leaseAtMonitors} allows for. */
  public ClockAssumption clocks() {
    return hasLeases() ? new ClockAssumption.Rates(Drift.parse("10%")) : new ClockAssumption.None();
  }

  /** When a fast clock can be sure that a lease has ended on a slow one: 5/4 is above 1.1/0.9. */
  public Duration leaseAtMonitors() {
    return hasLeases() ? lease.multipliedBy(5).dividedBy(4) : Duration.ZERO;
  }

  /** How long a promotion may take before others give up on it. */
  Duration patience() {
    return silence.multipliedBy(2);
  }

  /** The fewest in sync, in a group of so many. */
  public int leastInSync(int servers) {
    int half = (servers + 1) / 2;
    return minInSync.orElse(awaitedBackups() > 1 ? Math.max(half, awaitedBackups() + 1) : half);
  }

  /**
   * The {@code acknowledgements} of a semi-synchronous primary; 1 in the modes that ignore them.
   */
  public int awaitedBackups() {
    return mode == Mode.SEMI_SYNCHRONOUS ? acknowledgements : 1;
  }

  Suspicion suspicion(long now) {
    return switch (detector) {
      case FIXED -> new FixedTimeout(silence, now);
      case PHI -> new PhiAccrual(phi, heartbeat, silence, now);
    };
  }

  /** By when a monitor suspects a silent primary, whatever came before. */
  public Duration longestSilence() {
    return switch (detector) {
      case FIXED -> silence;
      case PHI -> phi.longestSilence(silence);
    };
  }
}
