package dev.faultline.protocols.threephase;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.Heartbeats;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** The configuration of three-phase commit. */
public record ThreePhaseConfig(
    @About(
            "How lock conflicts are handled: wait-die waits for younger transactions and aborts"
                + " on a conflict with an older one, time-limit waits until the coordinator times out.")
        LockPolicy locks,
    @About(
            "How long the coordinator waits for votes before it aborts, and any server before"
                + " it resends an unanswered message; above 0. On a slow network the default is four"
                + " round trips.")
        Duration timeout,
    @About("The interval between heartbeats; above 0.") Duration heartbeat,
    @About(
            "How long a server may be silent before it is suspected; longer than heartbeat. The"
                + " system is safe while message delays and pauses stay within a quarter of the"
                + " difference; on a slow network the default is eight round trips; where it would be"
                + " too short, five heartbeats.")
        Duration failureTimeout,
    @About("How long a client backs off before it retries an aborted transaction.")
        @Alias("backoff")
        DurationRange backOff,
    @About(
            "How long a client waits for a response before it tries the next server; above 0."
                + " On a slow network the default is eight round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery) {
  public static final ThreePhaseConfig DEFAULT =
      new ThreePhaseConfig(
          LockPolicy.WAIT_DIE,
          Duration.ofMillis(200),
          Duration.ofMillis(50),
          Duration.ofMillis(250),
          DurationRange.parse("5ms..30ms"),
          Duration.ofMillis(500),
          Optional.empty());

  public ThreePhaseConfig {
    Require.positive("timeout", timeout);
    Require.positive("heartbeat", heartbeat);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static ThreePhaseConfig fitting(Duration roundTrip) {
    return new ThreePhaseConfig(
        DEFAULT.locks,
        Waits.fitting(DEFAULT.timeout, 4, roundTrip),
        DEFAULT.heartbeat,
        Waits.fitting(DEFAULT.failureTimeout, 8, roundTrip),
        DEFAULT.backOff,
        Waits.fitting(DEFAULT.clientRetry, 8, roundTrip),
        Optional.empty());
  }

  public Heartbeats heartbeats() {
    return new Heartbeats(heartbeat, failureTimeout);
  }
}
