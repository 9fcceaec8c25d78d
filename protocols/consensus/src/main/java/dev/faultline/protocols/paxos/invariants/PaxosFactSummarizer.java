package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Extracts {@link Claim}s, pairs of subject and value, from Paxos facts, so that a violation's
 * explanation can show where servers disagree. Each method returns null for other facts.
 */
final class PaxosFactSummarizer {
  private PaxosFactSummarizer() {}

  /** Extracts a key's value from a promise, proposal, acceptance or decision. */
  static @Nullable Claim valueOfKey(Fact fact, NodeId node) {
    return switch (fact) {
      case Promised promised when promised.accepted().isPresent() ->
          new Claim(promised.key(), promised.accepted().get().value());
      case Issued issued -> new Claim(issued.key(), issued.proposal().value());
      case ProposalAccepted accepted -> new Claim(accepted.key(), accepted.proposal().value());
      case Learned learned -> new Claim(learned.key(), learned.proposal().value());
      default -> null;
    };
  }

  /** Like {@link #valueOfKey}, but also covers the values that clients proposed. */
  static @Nullable Claim requestedValueOfKey(Fact fact, NodeId node) {
    return fact instanceof Proposed(String key, String value)
        ? new Claim(key, value)
        : valueOfKey(fact, node);
  }

  static @Nullable Claim valueOfBallot(Fact fact, NodeId node) {
    return switch (fact) {
      case Issued issued -> ofBallot(issued.key(), issued.proposal());
      case ProposalAccepted accepted -> ofBallot(accepted.key(), accepted.proposal());
      case Learned learned -> ofBallot(learned.key(), learned.proposal());
      default -> null;
    };
  }

  private static Claim ofBallot(String key, Proposal proposal) {
    return new Claim("ballot " + proposal.ballot() + " of " + key, proposal.value());
  }

  static @Nullable Claim ballotOfKey(Fact fact, NodeId node) {
    return switch (fact) {
      case ProposalAccepted accepted -> ofKey(accepted.key(), accepted.proposal().ballot());
      case Learned learned -> ofKey(learned.key(), learned.proposal().ballot());
      default -> null;
    };
  }

  private static Claim ofKey(String key, Ballot ballot) {
    return new Claim(key, "ballot " + ballot);
  }

  /** Extracts an acceptor's accepted value for a key, and the ballot that it responds to. */
  static @Nullable Claim stateOfAcceptor(Fact fact, NodeId node) {
    return switch (fact) {
      case Promised(String key, Ballot ballot, var told) ->
          ofMemory(node, key, told.map(Proposal::value).orElse("nothing"), ballot);
      case ProposalAccepted(String key, Proposal proposal) ->
          ofMemory(node, key, proposal.value(), proposal.ballot());
      default -> null;
    };
  }

  private static Claim ofMemory(NodeId acceptor, String key, String value, Ballot ballot) {
    return new Claim("what " + acceptor + " accepted for " + key, value + " (" + ballot + ")");
  }
}
