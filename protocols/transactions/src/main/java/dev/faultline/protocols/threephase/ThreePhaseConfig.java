package dev.faultline.protocols.threephase;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.Heartbeats;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** How three-phase commit is set up. */
public record ThreePhaseConfig(
    @About(
            "What a transaction does about keys that another one holds: wait-die waits for younger"
                + " ones and gives way to older ones, time-limit waits until the coordinator loses"
                + " its patience.")
        LockPolicy locks,
    @About(
            "How long the coordinator waits for votes before it aborts, and everybody before"
                + " repeating what nobody answered; above 0. On a slow network the default is four"
                + " round trips.")
        Duration patience,
    @About("How often servers say that they are up; above 0.") Duration heartbeat,
    @About(
            "After how long a silence a server is taken for dead; longer than a heartbeat. The"
                + " system is safe while messages arrive, and servers go on, within a quarter of"
                + " the difference. On a slow network the default is eight round trips; where it would"
                + " be too short, five heartbeats.")
        Duration silence,
    @About("How long a client waits before it tries again what others were in the way of.")
        DurationRange backOff,
    @About(
            "How long a client waits for an answer before it asks the next server; above 0. On a"
                + " slow network the default is eight round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final ThreePhaseConfig DEFAULT =
      new ThreePhaseConfig(
          LockPolicy.WAIT_DIE,
          Duration.ofMillis(200),
          Duration.ofMillis(50),
          Duration.ofMillis(250),
          DurationRange.parse("5ms..30ms"),
          Duration.ofMillis(500));

  public ThreePhaseConfig {
    Require.positive("patience", patience);
    Require.positive("heartbeat", heartbeat);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Creates a configuration without compaction. */
  public ThreePhaseConfig(
      LockPolicy locks,
      Duration patience,
      Duration heartbeat,
      Duration silence,
      DurationRange backOff,
      Duration clientRetry) {
    this(locks, patience, heartbeat, silence, backOff, clientRetry, Optional.empty());
  }

  /** The default on a network with such round trips. */
  public static ThreePhaseConfig fitting(Duration roundTrip) {
    return new ThreePhaseConfig(
        DEFAULT.locks,
        Waits.fitting(DEFAULT.patience, 4, roundTrip),
        DEFAULT.heartbeat,
        Waits.fitting(DEFAULT.silence, 8, roundTrip),
        DEFAULT.backOff,
        Waits.fitting(DEFAULT.clientRetry, 8, roundTrip));
  }

  /** How servers notice that others are down. */
  public Heartbeats heartbeats() {
    return new Heartbeats(heartbeat, silence);
  }
}
