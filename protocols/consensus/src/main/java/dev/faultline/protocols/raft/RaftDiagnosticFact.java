package dev.faultline.protocols.raft;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;

/**
 * Diagnostic facts about reads, elections and catch-up, for invariants that detect root causes.
 * Most are rare, and some are reported only by a server with a flaw.
 */
public interface RaftDiagnosticFact extends Fact {
  /**
   * A leader serves its first read, or ReadIndex request, in its term.
   *
   * @param alone whether it has neither a lease nor a response from any other server
   */
  record ReadsBegan(long term, boolean alone) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "as leader of term " + term + " began to answer reads" + (alone ? ", alone" : "");
    }
  }

  /**
   * A leader serves lease reads in the last tenth of its lease, or after it started a leadership
   * transfer.
   *
   * @param age the age of the lease on the leader's clock, in nanoseconds
   * @param handedOver whether it has started a leadership transfer
   */
  record ReadByLateLease(long term, long age, boolean handedOver) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "as leader of term "
          + term
          + " answered reads by a lease that is "
          + Durations.format(Duration.ofNanos(age))
          + " old"
          + (handedOver ? ", after it had handed over" : "");
    }
  }

  /**
   * A server handled a candidate's vote request although it has a live leader.
   *
   * @param transfer whether the election is part of a leadership transfer
   */
  record HeededRival(long term, NodeId candidate, boolean transfer) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "heeded " + candidate + " although there is a leader in term " + term;
    }
  }

  /** A leader sends nothing to a follower that needs a compacted entry. */
  record LeftBehind(long term, NodeId follower, long nextIndex) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "as leader of term "
          + term
          + " sent "
          + follower
          + " nothing: entry "
          + nextIndex
          + ", which it needs, is only in a snapshot";
    }

    /** Also matches the shorter text that earlier Faultline builds stored. */
    @Override
    public boolean isDescribedBy(String words) {
      String earlier = "as leader of term " + term + " had no entry " + nextIndex;
      return words.equals(describe()) || words.equals(earlier + " for " + follower);
    }
  }

  /**
   * A follower keeps its own conflicting entry at the last index of an installed snapshot.
   *
   * @param term of its own entry
   */
  record KeptOwnEntry(long index, long term, long snapshotTerm) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "kept its entry "
          + index
          + " of term "
          + term
          + " at the end of a snapshot that has one of term "
          + snapshotTerm;
    }
  }

  /** A server does not answer a request of an older term. */
  record LeftUnanswered(long term, NodeId asking, long requestTerm) implements RaftDiagnosticFact {
    @Override
    public String describe() {
      return "in term " + term + " left " + asking + " of term " + requestTerm + " without answer";
    }
  }
}
