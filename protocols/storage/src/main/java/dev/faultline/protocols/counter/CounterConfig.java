package dev.faultline.protocols.counter;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.detector.PhiSettings;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DurationRange;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The configuration of the protocol {@code counter}. */
@UnknownKeyHint(
    keys = "heartbeat",
    advice =
        "set gossipInterval for gossip, or electionTimeout for a log, whose heartbeat interval is a third of its minimum")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set detector and phi for gossip, or electionTimeout for a log")
public record CounterConfig(
    @About(
            "How counters are stored: on a single server with a lock, in a replicated log, or by gossip as a g-counter, which only grows, or a pn-counter.")
        Kind kind,
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(
            "How often a server gossips; at least 1ms. On a slow network the default is four round trips.")
        @Alias("gossipInterval")
        Duration round,
    @About("How many peers a server gossips to in each round; at least 1.") int fanOut,
    @About(
            "The failure detector of gossiping servers: SWIM's probes, or phi accrual over gossiped heartbeats.")
        GossipSettings.Detector detector,
    @About("The settings of the phi accrual failure detector.") PhiSettings phi,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final CounterConfig DEFAULT = fitting(Duration.ZERO);

  public enum Kind {
    SINGLE,
    REPLICATED,
    G_COUNTER,
    PN_COUNTER;

    /** Returns whether each server responds on its own, and propagates changes by gossip. */
    public boolean gossips() {
      return this == G_COUNTER || this == PN_COUNTER;
    }
  }

  /** Returns the defaults for a network with the given round-trip time. */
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
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip),
        Optional.empty());
  }

  public LogSettings logSettings() {
    return new LogSettings(electionTimeout, snapshotEvery, clientRetry);
  }

  /** Returns the gossip settings, or throws an {@link IllegalArgumentException} if invalid. */
  public GossipSettings gossip() {
    return new GossipSettings(round, fanOut, detector, phi);
  }
}
