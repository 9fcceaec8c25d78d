package dev.faultline.protocols.paxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;

/**
 * How a Paxos system is set up.
 *
 * @param proposers servers that take values from clients; none stands for all
 * @param acceptors servers that promise and accept; none stands for all
 * @param learners servers that are told what is decided; none stands for all
 * @param quorum which acceptors decide
 * @param learning from whom learners hear what is chosen
 * @param thrifty do proposers ask one quorum, and the others only when it is silent?
 * @param patience how long a proposer waits for a quorum before its next ballot, doubled by each of
 *     the first three ballots that end so; at least 5ms
 * @param backOff how long a proposer waits after its first refusal, drawn anew each time and
 *     doubled at each of the next three; at least 5ms wide
 * @param clientRetry how long a client waits for an answer before it asks another proposer; above 0
 */
public record PaxosConfig(
    @About("The servers that take values from clients; all, when the list is empty.")
        List<NodeId> proposers,
    @About("The servers that promise and accept; all, when the list is empty.")
        List<NodeId> acceptors,
    @About("The servers that are told what is decided; all, when the list is empty.")
        List<NodeId> learners,
    @About("Which acceptors decide.") Quorum quorum,
    @About(
            "From whom learners hear what is chosen: from-proposer takes fewer messages,"
                + " from-acceptors a step less.")
        Learning learning,
    @About("Do proposers ask one quorum, and the other acceptors only when it is silent?")
        boolean thrifty,
    @About(
            "How long a proposer waits for a quorum before its next ballot, at least 5ms;"
                + " each of the first three ballots that end so doubles it. On a slow network the"
                + " default is two round trips.")
        Duration patience,
    @About(
            "How long a proposer waits after a refusal before its next ballot, drawn anew each"
                + " time; each of the next three refusals doubles it. A range at least 5ms wide. On"
                + " a slow network the default is two round trips wide.")
        DurationRange backOff,
    @About(
            "How long a client waits for an answer before it asks another proposer; above 0. On a"
                + " slow network the default is four round trips.")
        Duration clientRetry) {

  /** All servers play all roles, and majorities decide. */
  public static final PaxosConfig DEFAULT =
      new PaxosConfig(
          List.of(),
          List.of(),
          List.of(),
          new Quorum.Majority(),
          Learning.FROM_PROPOSER,
          false,
          Duration.ofMillis(100),
          DurationRange.parse("5ms..55ms"),
          Duration.ofMillis(200));

  public PaxosConfig {
    proposers = List.copyOf(proposers);
    acceptors = List.copyOf(acceptors);
    learners = List.copyOf(learners);
    Pace.require(patience, backOff);
    Require.positive("clientRetry", clientRetry);
  }

  /**
   * The default on a network with such round trips. Each phase takes one, and a client hears of a
   * decision after three.
   */
  public static PaxosConfig fitting(Duration roundTrip) {
    Pace pace = DEFAULT.pace().fitting(roundTrip);
    return new PaxosConfig(
        DEFAULT.proposers,
        DEFAULT.acceptors,
        DEFAULT.learners,
        DEFAULT.quorum,
        DEFAULT.learning,
        DEFAULT.thrifty,
        pace.patience(),
        pace.backOff(),
        Waits.fitting(DEFAULT.clientRetry, 4, roundTrip));
  }

  /** How long proposers wait. */
  public Pace pace() {
    return new Pace(patience, backOff);
  }
}
