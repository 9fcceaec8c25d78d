package dev.faultline.protocols.paxos.invariants;

import dev.faultline.check.FactAssertion;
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
 * Extracts {@link FactAssertion}s, pairs of subject and value, from Paxos facts, so that a
 * violation's explanation can show where servers disagree. Each method returns null for other
 * facts.
 */
final class PaxosFactSummarizer {
  private PaxosFactSummarizer() {}

  /** Extracts a key's value from a promise, proposal, acceptance or decision. */
  static @Nullable FactAssertion valueOfKey(Fact fact, NodeId node) {
    return switch (fact) {
      case Promised promised when promised.accepted().isPresent() ->
          new FactAssertion(promised.key(), promised.accepted().get().value());
      case Issued issued -> new FactAssertion(issued.key(), issued.proposal().value());
      case ProposalAccepted accepted ->
          new FactAssertion(accepted.key(), accepted.proposal().value());
      case Learned learned -> new FactAssertion(learned.key(), learned.proposal().value());
      default -> null;
    };
  }

  /** Like {@link #valueOfKey}, but also covers the values that clients proposed. */
  static @Nullable FactAssertion requestedValueOfKey(Fact fact, NodeId node) {
    return fact instanceof Proposed(String key, String value)
        ? new FactAssertion(key, value)
        : valueOfKey(fact, node);
  }

  static @Nullable FactAssertion valueOfBallot(Fact fact, NodeId node) {
    return switch (fact) {
      case Issued issued -> ofBallot(issued.key(), issued.proposal());
      case ProposalAccepted accepted -> ofBallot(accepted.key(), accepted.proposal());
      case Learned learned -> ofBallot(learned.key(), learned.proposal());
      default -> null;
    };
  }

  private static FactAssertion ofBallot(String key, Proposal proposal) {
    return new FactAssertion("ballot " + proposal.ballot() + " of " + key, proposal.value());
  }

  static @Nullable FactAssertion ballotOfKey(Fact fact, NodeId node) {
    return switch (fact) {
      case ProposalAccepted accepted -> ofKey(accepted.key(), accepted.proposal().ballot());
      case Learned learned -> ofKey(learned.key(), learned.proposal().ballot());
      default -> null;
    };
  }

  private static FactAssertion ofKey(String key, Ballot ballot) {
    return new FactAssertion(key, "ballot " + ballot);
  }

  /** Extracts an acceptor's accepted value for a key, and the ballot that it responds to. */
  static @Nullable FactAssertion stateOfAcceptor(Fact fact, NodeId node) {
    return switch (fact) {
      case Promised(String key, Ballot ballot, var told) ->
          ofMemory(node, key, told.map(Proposal::value).orElse("nothing"), ballot);
      case ProposalAccepted(String key, Proposal proposal) ->
          ofMemory(node, key, proposal.value(), proposal.ballot());
      default -> null;
    };
  }

  private static FactAssertion ofMemory(NodeId acceptor, String key, String value, Ballot ballot) {
    return new FactAssertion(
        "what " + acceptor + " accepted for " + key, value + " (" + ballot + ")");
  }
}
