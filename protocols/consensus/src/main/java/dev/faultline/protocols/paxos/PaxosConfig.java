package dev.faultline.protocols.paxos;

import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.quorum.Quorum;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of single-decree Paxos. */
@UnknownKeyHint(
    keys = "minInSync",
    advice = "set quorum, which says how many servers must accept a value")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set timeout, the wait for a quorum before the next ballot")
public record PaxosConfig(
    @About("The servers that propose client values; all if the list is empty.")
        List<NodeId> proposers,
    @About("The servers that act as acceptors; all if the list is empty.") List<NodeId> acceptors,
    @About("The servers that are notified of decisions; all if the list is empty.")
        List<NodeId> learners,
    @About("The quorum system over the acceptors.") Quorum quorum,
    @About(
            "How learners learn the chosen value: from-proposer needs fewer messages, from-acceptors saves one message delay.")
        Learning learning,
    @About("Whether proposers contact one quorum, and the others only after a timeout.")
        boolean thrifty,
    @About(
            "How long a proposer waits for a quorum before its next ballot; at least 5ms, and each of the first three timeouts doubles it. On a slow network the default is"
                + " two round trips.")
        Duration timeout,
    @About(
            "How long a proposer waits after a refusal before its next ballot, randomized"
                + " each time; each of the next three refusals doubles it; a range at least 5ms wide. On a slow network the default is two round trips wide.")
        @Alias("backoff")
        DurationRange backOff,
    @About(
            "How long a client waits for a response before it tries another proposer;"
                + " above 0. On a slow network the default is four round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery) {

  /** The defaults: all servers play all roles, with majority quorums. */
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
          Duration.ofMillis(200),
          Optional.empty());

  public PaxosConfig {
    proposers = List.copyOf(proposers);
    acceptors = List.copyOf(acceptors);
    learners = List.copyOf(learners);
    ProposerBackoff.require(timeout, backOff);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
  }

  /**
   * Returns the default settings, with timeouts scaled to a network's round-trip time. Each Paxos
   * phase takes one round trip; a client request takes three.
   */
  public static PaxosConfig fitting(Duration roundTrip) {
    ProposerBackoff pace = DEFAULT.pace().fitting(roundTrip);
    return new PaxosConfig(
        DEFAULT.proposers,
        DEFAULT.acceptors,
        DEFAULT.learners,
        DEFAULT.quorum,
        DEFAULT.learning,
        DEFAULT.thrifty,
        pace.timeout(),
        pace.backOff(),
        Waits.fitting(DEFAULT.clientRetry, 4, roundTrip),
        Optional.empty());
  }

  public ProposerBackoff pace() {
    return new ProposerBackoff(timeout, backOff);
  }
}
