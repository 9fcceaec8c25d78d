package dev.faultline.protocols.paxos;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import java.util.Optional;

/** What servers report. The reporting server is known to every reader and not repeated here. */
public sealed interface PaxosFact extends Fact {
  /**
   * A server started a life.
   *
   * @param instances how many keys its disk knew something about
   */
  record Started(long instances) implements PaxosFact {
    @Override
    public String inWords() {
      return "started with what its disk knew of " + instances + " keys";
    }
  }

  /**
   * A server found that its disk lost a record which a sync had covered. It takes no further part:
   * to go on without it could break a promise that the server gave.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements PaxosFact {
    @Override
    public String inWords() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A proposer got a value from a client. */
  record Proposed(String key, String value) implements PaxosFact {
    @Override
    public String inWords() {
      return "was asked to propose " + key + " = " + value;
    }
  }

  /** A proposer began a ballot. */
  record BallotStarted(String key, Ballot ballot) implements PaxosFact {
    @Override
    public String inWords() {
      return "began ballot " + ballot + " for " + key;
    }
  }

  /** An acceptor's promise left it; {@code accepted} is what it told. */
  record Promised(String key, Ballot ballot, Optional<Proposal> accepted) implements PaxosFact {
    @Override
    public String inWords() {
      return inWords(", having accepted " + accepted.map(Proposal::toString).orElse("nothing"));
    }

    /** Failures stored by early builds say nothing of a promise that told of nothing. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || (accepted.isEmpty() && words.equals(inWords("")));
    }

    private String inWords(String told) {
      return "promised ballot " + ballot + " for " + key + told;
    }
  }

  /** A proposer has its promises and issues a value: it leads its ballot. */
  record Issued(String key, Proposal proposal) implements PaxosFact, Leadership {
    @Override
    public long term() {
      return proposal.ballot().round();
    }

    @Override
    public String inWords() {
      return "proposed " + key + " = " + proposal;
    }

    /** Failures stored by early builds have the word of the paper. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || words.equals("issued " + key + " = " + proposal);
    }
  }

  /** An acceptor's acceptance left it. */
  record ProposalAccepted(String key, Proposal proposal) implements PaxosFact {
    @Override
    public String inWords() {
      return "accepted " + key + " = " + proposal;
    }
  }

  /**
   * A learner learned what is decided.
   *
   * @param counted did it count acceptances? If not, another learner told it
   */
  record Learned(String key, Proposal proposal, boolean counted) implements PaxosFact {
    @Override
    public String inWords() {
      return (counted ? "counted that " : "was told that ") + key + " is decided: " + proposal;
    }
  }
}
