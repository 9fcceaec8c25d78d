package dev.faultline.protocols.consensus;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.paxos.ProposerBackoff;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** The settings of the protocol {@code consensus}: Paxos with hierarchical quorums. */
@UnknownKeyHint(
    keys = "minInSync",
    advice = "set quorum, which says how many servers must accept a value")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set groupTimeout, the wait for a group's leader, or timeout, the wait for a quorum")
public record ConsensusConfig(
    @About(
            "The quorum system: groups defines the groups; any other kind treats all servers as one group.")
        Quorum quorum,
    @About(
            "How long a proposer waits for a group's leader before it tries the next"
                + " member; at least 5ms and below timeout, and each of the first three consecutive"
                + " timeouts doubles it. On a slow network the default is three round trips.")
        Duration groupTimeout,
    @About(
            "How long a proposer waits for enough groups before its next ballot; at least"
                + " 5ms, and each of the first three timeouts doubles it. On a slow network the"
                + " default is four round trips.")
        Duration timeout,
    @About(
            "How long a proposer waits after a refusal before its next ballot, randomized"
                + " each time; each of the next three refusals doubles it; a range at least 5ms wide. On a slow network the default is four round trips wide.")
        @Alias("backoff")
        DurationRange backOff,
    @About(
            "How long a client waits for a response before it tries another server; above"
                + " 0. On a slow network the default is six round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery) {

  /** The defaults: a single group with majority quorums. */
  public static final ConsensusConfig DEFAULT =
      new ConsensusConfig(
          new Quorum.Majority(),
          Duration.ofMillis(20),
          Duration.ofMillis(100),
          DurationRange.parse("5ms..55ms"),
          Duration.ofMillis(200),
          Optional.empty());

  public ConsensusConfig {
    ProposerBackoff.require(timeout, backOff);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /**
   * Returns the default settings, with timeouts scaled to a network's round-trip time. Each Paxos
   * phase takes two round trips, one of them within the groups; a client request takes five.
   */
  public static ConsensusConfig fitting(Duration roundTrip) {
    ProposerBackoff pace = DEFAULT.pace().fitting(roundTrip.multipliedBy(2));
    return new ConsensusConfig(
        DEFAULT.quorum,
        Waits.fitting(DEFAULT.groupTimeout, 3, roundTrip),
        pace.timeout(),
        pace.backOff(),
        Waits.fitting(DEFAULT.clientRetry, 6, roundTrip),
        Optional.empty());
  }

  /**
   * Checks that the timeout for a group leader is at least 5ms and below the timeout of a ballot.
   *
   * @throws IllegalArgumentException if it is not
   */
  public void check() {
    if (groupTimeout.compareTo(ProposerBackoff.LEAST) < 0 || groupTimeout.compareTo(timeout) >= 0) {
      throw new IllegalArgumentException(
          "groupTimeout must be at least "
              + Durations.format(ProposerBackoff.LEAST)
              + " and below 'timeout', so that a group can fail over before the ballot times out, got "
              + Durations.format(groupTimeout)
              + " and timeout "
              + Durations.format(timeout));
    }
  }

  public ProposerBackoff pace() {
    return new ProposerBackoff(timeout, backOff);
  }
}
