package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.consensus.common.ConsensusInvariant;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an acceptor never responds to a ballot below its promise, and always reports its
 * highest accepted proposal, even across restarts (section 2.2, P1a and P2c; section 2.5).
 */
final class MonotonicPromiseInvariant extends ConsensusInvariant {
  private final Map<Key, AcceptorHistory> histories = new HashMap<>();

  private record Key(NodeId acceptor, String key) {}

  private static final class AcceptorHistory {
    private @Nullable Ballot answered;
    private @Nullable Sighting answeredSeen;
    private @Nullable Proposal accepted;
    private @Nullable Sighting acceptedSeen;
  }

  MonotonicPromiseInvariant(String protocol) {
    super(
        protocol + "/promises-grow",
        "An acceptor must keep its promises across restarts. If it forgets what it accepted,"
            + " another value can be chosen after a client has learned the first.",
        PaxosFactSummarizer::stateOfAcceptor,
        List.of(Promised.class, ProposalAccepted.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((PaxosFact) fact) {
      case Promised promised -> {
        AcceptorHistory history = history(node, promised.key());
        checkBallot(history, promised.ballot(), node, verdicts);
        checkReportedProposal(history, promised, node, verdicts);
      }
      case ProposalAccepted accepted -> {
        AcceptorHistory history = history(node, accepted.key());
        checkBallot(history, accepted.proposal().ballot(), node, verdicts);
        history.accepted = accepted.proposal();
        history.acceptedSeen = verdicts.sighting();
      }
      default -> {}
    }
  }

  private AcceptorHistory history(NodeId node, String key) {
    return histories.computeIfAbsent(new Key(node, key), place -> new AcceptorHistory());
  }

  private static void checkBallot(
      AcceptorHistory history, Ballot ballot, NodeId node, Verdicts verdicts) {
    if (history.answered != null
        && history.answeredSeen != null
        && ballot.compareTo(history.answered) < 0) {
      verdicts.violated(
          List.of(history.answeredSeen, verdicts.sighting()),
          ViolationMessage.of(
              "%s answered ballot %s after the higher ballot %s", node, ballot, history.answered));
    }
    history.answered = ballot;
    history.answeredSeen = verdicts.sighting();
  }

  private static void checkReportedProposal(
      AcceptorHistory history, Promised promised, NodeId node, Verdicts verdicts) {
    if (history.accepted == null || history.acceptedSeen == null) {
      return;
    }
    Ballot accepted = history.accepted.ballot();
    boolean told =
        promised
            .accepted()
            .filter(proposal -> proposal.ballot().compareTo(accepted) >= 0)
            .isPresent();
    if (!told) {
      verdicts.violated(
          List.of(history.acceptedSeen, verdicts.sighting()),
          ViolationMessage.of(
              "%s promised ballot %s without reporting that it had accepted %s",
              node, promised.ballot(), history.accepted));
    }
  }
}
