package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a proposer proposes the value with the highest ballot that a quorum reported in its
 * promises, and its own value only if there was none (section 2.2, P2c). Without this check, such a
 * bug would show only in the rare runs where it replaces a chosen value.
 *
 * <p>The check allows any quorum of the acceptors that promised, because a proposer need not wait
 * for all.
 */
final class HighestAcceptedValueInvariant extends ConsensusInvariant.RootCause {
  private final QuorumSystem quorums;

  /** The proposal that each acceptor reported in its promise, by key and ballot. */
  private final Map<Key, Map<NodeId, Optional<Proposal>>> reported = new HashMap<>();

  private record Key(String key, Ballot ballot) {}

  HighestAcceptedValueInvariant(String protocol, QuorumSystem quorums) {
    super(
        protocol + "/highest-accepted",
        "An accepted value may already be chosen, so a later proposer must adopt it. If it"
            + " proposes another, two values could be chosen.",
        PaxosFactSummarizer::valueOfKey,
        List.of(Promised.class, Issued.class));
    this.quorums = quorums;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Promised promised ->
          reported
              .computeIfAbsent(
                  new Key(promised.key(), promised.ballot()), place -> new LinkedHashMap<>())
              .put(node, promised.accepted());
      case Issued issued -> check(issued, node, verdicts);
      default -> {}
    }
  }

  private void check(Issued issued, NodeId node, Verdicts verdicts) {
    Proposal proposal = issued.proposal();
    Map<NodeId, Optional<Proposal>> promises =
        reported.getOrDefault(new Key(issued.key(), proposal.ballot()), Map.of());
    if (!isQuorumOfNone(promises) && !isHighestOfQuorum(proposal.value(), promises)) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          ViolationMessage.of(
              "%s proposed %s = %s, which is not the highest-ballot value in the promises of its quorum",
              node, issued.key(), proposal));
    }
  }

  private boolean isQuorumOfNone(Map<NodeId, Optional<Proposal>> promises) {
    return isQuorumUpTo(Optional.empty(), promises);
  }

  private boolean isHighestOfQuorum(String value, Map<NodeId, Optional<Proposal>> promises) {
    return promises.values().stream()
        .flatMap(Optional::stream)
        .filter(proposal -> proposal.value().equals(value))
        .anyMatch(proposal -> isQuorumUpTo(Optional.of(proposal.ballot()), promises));
  }

  /** Returns whether the acceptors that reported no higher ballot form a quorum. */
  private boolean isQuorumUpTo(Optional<Ballot> highest, Map<NodeId, Optional<Proposal>> promises) {
    Votes votes = new Votes(quorums, Phase.PREPARE);
    promises.forEach((acceptor, accepted) -> {
      boolean isHigher =
          accepted.isPresent()
              && (highest.isEmpty() || accepted.get().ballot().compareTo(highest.get()) > 0);
      if (!isHigher) {
        votes.add(acceptor);
      }
    });
    return votes.isQuorum();
  }
}
