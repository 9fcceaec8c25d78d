package dev.faultline.protocols.raft;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;

/**
 * What servers report of how they treat clients and each other, where that matters: few of these
 * facts are ever seen, and some only of a server that breaks a rule.
 */
public interface RaftConduct extends Fact {
  /**
   * A leader begins to answer reads, or tells a follower how far it has to be for them, for the
   * first time in its term.
   *
   * @param alone is that without a lease, and without an answer from anyone?
   */
  record ReadsBegan(long term, boolean alone) implements RaftConduct {
    @Override
    public String inWords() {
      return "as leader of term " + term + " began to answer reads" + (alone ? ", alone" : "");
    }
  }

  /**
   * A leader answers reads by a lease that it gave up, or that is about to end.
   *
   * @param age of the lease on the leader's clock, in nanoseconds
   * @param handedOver has it told another server to take over?
   */
  record ReadByLateLease(long term, long age, boolean handedOver) implements RaftConduct {
    @Override
    public String inWords() {
      return "as leader of term "
          + term
          + " answered reads by a lease that is "
          + Durations.format(Duration.ofNanos(age))
          + " old"
          + (handedOver ? ", after it had handed over" : "");
    }
  }

  /**
   * A server heeds a candidate although it leads, or hears a leader.
   *
   * @param transfer does that leader want it?
   */
  record HeededRival(long term, NodeId candidate, boolean transfer) implements RaftConduct {
    @Override
    public String inWords() {
      return "heeded " + candidate + " although there is a leader in term " + term;
    }
  }

  /** A leader has nothing to send to a follower that needs an entry which is only in snapshots. */
  record LeftBehind(long term, NodeId follower, long nextIndex) implements RaftConduct {
    @Override
    public String inWords() {
      return "as leader of term "
          + term
          + " sent "
          + follower
          + " nothing: entry "
          + nextIndex
          + ", which it needs, is only in a snapshot";
    }

    /** Failures stored by early builds have shorter words. */
    @Override
    public boolean isToldBy(String words) {
      String earlier = "as leader of term " + term + " had no entry " + nextIndex;
      return words.equals(inWords()) || words.equals(earlier + " for " + follower);
    }
  }

  /**
   * A follower keeps an entry of its own at the end of a snapshot, which has another there.
   *
   * @param term of its own entry
   */
  record KeptOwnEntry(long index, long term, long snapshotTerm) implements RaftConduct {
    @Override
    public String inWords() {
      return "kept its entry "
          + index
          + " of term "
          + term
          + " at the end of a snapshot that has one of term "
          + snapshotTerm;
    }
  }

  /** A server does not answer a request of an older term. */
  record LeftUnanswered(long term, NodeId asking, long requestTerm) implements RaftConduct {
    @Override
    public String inWords() {
      return "in term " + term + " left " + asking + " of term " + requestTerm + " without answer";
    }
  }
}
