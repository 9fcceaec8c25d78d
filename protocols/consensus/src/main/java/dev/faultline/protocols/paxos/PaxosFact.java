package dev.faultline.protocols.paxos;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import java.util.Optional;

/** The facts (trace events) that Paxos servers report. */
public sealed interface PaxosFact extends Fact {
  /**
   * A server started or restarted.
   *
   * @param instances the number of keys that it recovered from disk
   */
  record Started(long instances) implements PaxosFact {
    @Override
    public String describe() {
      return "started with what its disk knew of " + instances + " keys";
    }
  }

  /**
   * A server halted because its disk lost a synced record, without which it could break a promise.
   *
   * @param position the record's position in the write-ahead log
   */
  record FoundDamage(long position) implements PaxosFact {
    @Override
    public String describe() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A proposer got a value from a client. */
  record Proposed(String key, String value) implements PaxosFact {
    @Override
    public String describe() {
      return "was asked to propose " + key + " = " + value;
    }
  }

  /** A proposer began a ballot. */
  record BallotStarted(String key, Ballot ballot) implements PaxosFact {
    @Override
    public String describe() {
      return "began ballot " + ballot + " for " + key;
    }
  }

  /** An acceptor sent a promise, which reported {@code accepted}. */
  record Promised(String key, Ballot ballot, Optional<Proposal> accepted) implements PaxosFact {
    @Override
    public String describe() {
      return describe(", having accepted " + accepted.map(Proposal::toString).orElse("nothing"));
    }

    /** Also matches the text that earlier Faultline builds stored, without "accepted nothing". */
    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || (accepted.isEmpty() && words.equals(describe("")));
    }

    private String describe(String told) {
      return "promised ballot " + ballot + " for " + key + told;
    }
  }

  /**
   * A proposer has a quorum of promises and asks the acceptors to accept a value (phase 2a). Faults
   * that target the leader treat this proposer as the leader.
   */
  record Issued(String key, Proposal proposal) implements PaxosFact, Leadership {
    @Override
    public long term() {
      return proposal.ballot().round();
    }

    @Override
    public String role() {
      return "proposes in round " + term();
    }

    @Override
    public String describe() {
      return "proposed " + key + " = " + proposal;
    }

    /** Also matches the text that earlier Faultline builds stored, with the paper's "issued". */
    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || words.equals("issued " + key + " = " + proposal);
    }
  }

  /** An acceptor sent an acceptance. */
  record ProposalAccepted(String key, Proposal proposal) implements PaxosFact {
    @Override
    public String describe() {
      return "accepted " + key + " = " + proposal;
    }
  }

  /**
   * A learner learned the decided value.
   *
   * @param counted whether it counted acceptances itself, rather than hearing from another learner
   */
  record Learned(String key, Proposal proposal, boolean counted) implements PaxosFact {
    @Override
    public String describe() {
      return (counted ? "counted that " : "was told that ") + key + " is decided: " + proposal;
    }
  }
}
