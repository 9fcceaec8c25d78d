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
import java.util.Optional;

/**
 * Converts Paxos facts to {@link Claim}s. A claim is the value that a fact asserts for a subject,
 * such as a key; the explanation of a violation shows where these values differ.
 */
final class PaxosClaimExtractor {
  private PaxosClaimExtractor() {}

  /**
   * Returns the value that a fact reports for a key. A promise without an accepted proposal yields
   * no claim.
   */
  static Optional<Claim> valueOfKey(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Promised promised when promised.accepted().isPresent() ->
              new Claim(promised.key(), promised.accepted().get().value());
          case Issued issued -> new Claim(issued.key(), issued.proposal().value());
          case ProposalAccepted accepted -> new Claim(accepted.key(), accepted.proposal().value());
          case Learned learned -> new Claim(learned.key(), learned.proposal().value());
          default -> null;
        });
  }

  /** Like {@link #valueOfKey}, but also covers the values that clients proposed. */
  static Optional<Claim> requestedValueOfKey(Fact fact) {
    return fact instanceof Proposed(String key, String value)
        ? Optional.of(new Claim(key, value))
        : valueOfKey(fact);
  }

  /** Returns the value that a fact says was issued, accepted or learned in a ballot. */
  static Optional<Claim> valueOfBallot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Issued issued -> ofBallot(issued.key(), issued.proposal());
          case ProposalAccepted accepted -> ofBallot(accepted.key(), accepted.proposal());
          case Learned learned -> ofBallot(learned.key(), learned.proposal());
          default -> null;
        });
  }

  private static Claim ofBallot(String key, Proposal proposal) {
    return new Claim("ballot " + proposal.ballot() + " of " + key, proposal.value());
  }

  /** Returns the ballot in which a fact says the value of a key was accepted or learned. */
  static Optional<Claim> ballotOfKey(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case ProposalAccepted accepted -> ofKey(accepted.key(), accepted.proposal().ballot());
          case Learned learned -> ofKey(learned.key(), learned.proposal().ballot());
          default -> null;
        });
  }

  private static Claim ofKey(String key, Ballot ballot) {
    return new Claim(key, "ballot " + ballot);
  }

  /**
   * Returns the value that a fact says an acceptor has accepted for a key, together with the ballot
   * that the acceptor responds to.
   */
  static Optional<Claim> stateOfAcceptor(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Promised(String key, Ballot ballot, var told) ->
              ofMemory(node, key, told.map(Proposal::value).orElse("nothing"), ballot);
          case ProposalAccepted(String key, Proposal proposal) ->
              ofMemory(node, key, proposal.value(), proposal.ballot());
          default -> null;
        });
  }

  private static Claim ofMemory(NodeId acceptor, String key, String value, Ballot ballot) {
    return new Claim("what " + acceptor + " accepted for " + key, value + " (" + ballot + ")");
  }
}
