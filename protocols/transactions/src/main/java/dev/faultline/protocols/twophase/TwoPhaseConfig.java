package dev.faultline.protocols.twophase;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;

/** How two-phase commit is set up. */
public record TwoPhaseConfig(
    @About(
            "Who coordinates: alone is n1, and nobody decides while it is down; with raft and"
                + " multi-paxos several servers keep the decisions in a replicated log, and its"
                + " leader coordinates.")
        Coordination coordinator,
    @About("How many servers keep the decisions where they are replicated; at least 1.")
        int replicas,
    @About(
            "How long these servers hear no leader before one stands for election; above 0. A"
                + " leader makes itself heard three times in the shortest.")
        DurationRange electionTimeout,
    @About(
            "What a transaction does about keys that another one holds: wait-die waits for younger"
                + " ones and gives way to older ones, time-limit waits until the coordinator loses"
                + " its patience.")
        LockPolicy locks,
    @About(
            "How long the coordinator waits for votes before it aborts, and for acknowledgements"
                + " before it repeats a decision; above 0. On a slow network the default is four"
                + " round trips.")
        Duration patience,
    @About(
            "How long a participant is in doubt before it asks, and asks again; above 0. On a slow"
                + " network the default is three round trips: whoever is asked before it has voted"
                + " aborts.")
        Duration inquiry,
    @About("How long a client waits before it tries again what others were in the way of.")
        DurationRange backOff,
    @About(
            "How long a client waits for an answer before it asks again; above 0. On a slow network"
                + " the default is six round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) Optional<Integer> compactEvery) {
  public static final TwoPhaseConfig DEFAULT =
      new TwoPhaseConfig(
          Coordination.ALONE,
          3,
          RaftConfig.DEFAULT.electionTimeout(),
          LockPolicy.WAIT_DIE,
          Duration.ofMillis(200),
          Duration.ofMillis(100),
          DurationRange.parse("5ms..30ms"),
          Duration.ofMillis(500));

  public TwoPhaseConfig {
    Require.atLeast(1, "replicas", replicas);
    Require.positive("electionTimeout", electionTimeout.min());
    Require.positive("patience", patience);
    Require.positive("inquiry", inquiry);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /** Creates a configuration without compaction. */
  public TwoPhaseConfig(
      Coordination coordinator,
      int replicas,
      DurationRange electionTimeout,
      LockPolicy locks,
      Duration patience,
      Duration inquiry,
      DurationRange backOff,
      Duration clientRetry) {
    this(
        coordinator,
        replicas,
        electionTimeout,
        locks,
        patience,
        inquiry,
        backOff,
        clientRetry,
        Optional.empty());
  }

  /** The default on a network with such round trips. */
  public static TwoPhaseConfig fitting(Duration roundTrip) {
    return new TwoPhaseConfig(
        DEFAULT.coordinator,
        DEFAULT.replicas,
        DEFAULT.electionTimeout,
        DEFAULT.locks,
        Waits.fitting(DEFAULT.patience, 4, roundTrip),
        Waits.fitting(DEFAULT.inquiry, 3, roundTrip),
        DEFAULT.backOff,
        Waits.fitting(DEFAULT.clientRetry, 6, roundTrip));
  }

  /** How many servers coordinate, or may. */
  public int coordinators() {
    return coordinator == Coordination.ALONE ? 1 : replicas;
  }
}
