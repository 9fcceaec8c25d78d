package dev.faultline.protocols.paxos;

import dev.faultline.protocols.quorum.Phase;
import java.util.Optional;

/** The messages between servers, and between servers and clients. */
public sealed interface PaxosMessage {
  /** Returns the key, which identifies the Paxos instance. */
  String key();

  /** A request from a proposer to an acceptor. */
  sealed interface ToAcceptor extends PaxosMessage {
    Ballot ballot();

    default Phase phase() {
      return this instanceof Prepare ? Phase.PREPARE : Phase.ACCEPT;
    }
  }

  /** Phase 1a: asks for a promise, and for what was accepted before (section 2.2). */
  record Prepare(String key, Ballot ballot) implements ToAcceptor {}

  /** Phase 2a: asks to accept a proposal (section 2.2). */
  record Accept(String key, Proposal proposal) implements ToAcceptor {
    @Override
    public Ballot ballot() {
      return proposal.ballot();
    }
  }

  /** A response from an acceptor. */
  sealed interface FromAcceptor extends PaxosMessage {}

  /**
   * Phase 1b: the acceptor promises to reject lower ballots.
   *
   * @param accepted the proposal of the highest ballot that it has accepted
   */
  record Promise(String key, Ballot ballot, Optional<Proposal> accepted) implements FromAcceptor {}

  /** Phase 2b: the acceptor has accepted a proposal. */
  record Accepted(String key, Proposal proposal) implements FromAcceptor {}

  /**
   * The acceptor has promised a higher ballot, so the proposer should abandon this one (section
   * 2.2).
   *
   * @param promised the higher ballot
   */
  record Refused(String key, Ballot ballot, Ballot promised) implements FromAcceptor {}

  /** A learner that counted the acceptances tells the others (section 2.3). */
  record Decided(String key, Proposal proposal) implements PaxosMessage {}

  /** A client proposes a value. */
  record ClientRequest(String key, String value) implements PaxosMessage {}

  /**
   * Returns the decided value to a client.
   *
   * @param proposed the client's value, which identifies its request
   */
  record Answer(String key, String proposed, String decided) implements PaxosMessage {}
}
