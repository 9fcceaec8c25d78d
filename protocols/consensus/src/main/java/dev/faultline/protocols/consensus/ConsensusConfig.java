package dev.faultline.protocols.consensus;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.paxos.Pace;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;

/**
 * How servers vote.
 *
 * @param quorum the groups; any other quorum system makes one group of all servers
 * @param groupPatience how long a proposer waits for the leader of a group before it turns to the
 *     next member, doubled by each of the first three in a row that are silent; at least {@link
 *     Pace#LEAST} and below {@code patience}
 * @param patience how long a proposer waits for enough groups before its next ballot, doubled by
 *     each of the first three ballots that end so; at least 5ms
 * @param backOff how long a proposer waits after its first refusal, drawn anew each time and
 *     doubled at each of the next three; at least 5ms wide
 * @param clientRetry how long a client waits for an answer before it asks another server; above 0
 */
public record ConsensusConfig(
    @About("Which servers decide: groups, or any other quorum system as one group of all servers.")
        Quorum quorum,
    @About(
            "How long a proposer waits for the leader of a group before it turns to the next"
                + " member, at least 5ms and below patience; each of the first three in a row that"
                + " are silent doubles it. On a slow network the default is three round trips.")
        Duration groupPatience,
    @About(
            "How long a proposer waits for enough groups before its next ballot, at least"
                + " 5ms; each of the first three ballots that end so doubles it. On a slow network"
                + " the default is four round trips.")
        Duration patience,
    @About(
            "How long a proposer waits after a refusal before its next ballot, drawn anew each"
                + " time; each of the next three refusals doubles it. A range at least 5ms wide. On"
                + " a slow network the default is four round trips wide.")
        DurationRange backOff,
    @About(
            "How long a client waits for an answer before it asks another server; above 0. On a"
                + " slow network the default is six round trips.")
        Duration clientRetry) {

  /** One group, in which the majority decides. */
  public static final ConsensusConfig DEFAULT =
      new ConsensusConfig(
          new Quorum.Majority(),
          Duration.ofMillis(20),
          Duration.ofMillis(100),
          DurationRange.parse("5ms..55ms"),
          Duration.ofMillis(200));

  public ConsensusConfig {
    Pace.require(patience, backOff);
    Require.positive("clientRetry", clientRetry);
  }

  /**
   * The default on a network with such round trips. Each phase takes two, one within the groups,
   * and a client hears of a decision after five.
   */
  public static ConsensusConfig fitting(Duration roundTrip) {
    Pace pace = DEFAULT.pace().fitting(roundTrip.multipliedBy(2));
    return new ConsensusConfig(
        DEFAULT.quorum,
        Waits.fitting(DEFAULT.groupPatience, 3, roundTrip),
        pace.patience(),
        pace.backOff(),
        Waits.fitting(DEFAULT.clientRetry, 6, roundTrip));
  }

  /**
   * Makes sure that the settings work together.
   *
   * @throws IllegalArgumentException when they do not, saying which rule they break
   */
  public void check() {
    if (groupPatience.compareTo(Pace.LEAST) < 0 || groupPatience.compareTo(patience) >= 0) {
      throw new IllegalArgumentException(
          "groupPatience is at least "
              + Durations.format(Pace.LEAST)
              + " and below patience, so that another member can lead its group before the ballot"
              + " ends, got "
              + Durations.format(groupPatience)
              + " and patience "
              + Durations.format(patience));
    }
  }

  /** How long proposers wait between ballots. */
  public Pace pace() {
    return new Pace(patience, backOff);
  }
}
