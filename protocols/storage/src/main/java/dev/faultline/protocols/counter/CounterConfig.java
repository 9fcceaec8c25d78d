package dev.faultline.protocols.counter;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.Optional;

/** How counters are kept. */
public record CounterConfig(
    @About(
            "How they are kept: on a single server with a lock, replicated on a log, or by gossip as a g-counter, which only grows, or a pn-counter.")
        Kind kind,
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(
            "How often a server gossips; 1ms at least. On a slow network the default is four round trips.")
        Duration round,
    @About("How many others a server tells in each round; at least 1.") int fanOut,
    @About(
            "How servers that gossip find out who is down: by SWIM's probes, or by phi accrual over gossiped heartbeats.")
        GossipSettings.Detector detector,
    @About("The phi accrual detector.") PhiSettings phi,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final CounterConfig DEFAULT = fitting(Duration.ZERO);

  /** Creates a configuration without compaction. */
  public CounterConfig(
      Kind kind,
      LogKind log,
      DurationRange electionTimeout,
      int snapshotEvery,
      Duration round,
      int fanOut,
      GossipSettings.Detector detector,
      PhiSettings phi,
      Duration clientRetry) {
    this(
        kind,
        log,
        electionTimeout,
        snapshotEvery,
        round,
        fanOut,
        detector,
        phi,
        clientRetry,
        Optional.empty());
  }

  /** Where a counter is. */
  public enum Kind {
    SINGLE,
    REPLICATED,
    G_COUNTER,
    PN_COUNTER;

    /** Does each server answer by itself, and tell the others later? */
    public boolean gossips() {
      return this == G_COUNTER || this == PN_COUNTER;
    }
  }

  /** The default on a network with such round trips. */
  public static CounterConfig fitting(Duration roundTrip) {
    return new CounterConfig(
        Kind.REPLICATED,
        LogKind.RAFT,
        DurationRange.parse("150ms..300ms"),
        1_000,
        Waits.fitting(Duration.ofMillis(100), 4, roundTrip),
        1,
        GossipSettings.Detector.SWIM,
        PhiSettings.DEFAULT,
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip));
  }

  /** What it says of the log. */
  public LogSettings logSettings() {
    return new LogSettings(electionTimeout, snapshotEvery, clientRetry);
  }

  /**
   * What it says of gossip.
   *
   * @throws IllegalArgumentException when nobody can gossip so
   */
  public GossipSettings gossip() {
    return new GossipSettings(round, fanOut, detector, phi);
  }
}
