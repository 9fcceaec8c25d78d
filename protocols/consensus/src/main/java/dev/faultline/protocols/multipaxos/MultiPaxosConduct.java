package dev.faultline.protocols.multipaxos;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;

/**
 * What servers report of how they treat clients and each other, where that matters: few of these
 * facts are ever seen, and some only of a server that breaks a rule.
 */
public interface MultiPaxosConduct extends Fact {
  /**
   * A leader begins to answer reads, or tells another server how far it has to be for them, for the
   * first time under its ballot.
   *
   * @param executed up to this slot it has executed what was chosen
   * @param alone is that without a lease, and without an answer from anyone?
   */
  record ReadsBegan(Ballot ballot, long executed, boolean alone) implements MultiPaxosConduct {
    @Override
    public String inWords() {
      return "as leader with ballot "
          + ballot
          + " began to answer reads as of slot "
          + executed
          + (alone ? ", alone" : "");
    }
  }

  /**
   * A leader answers reads by a lease that it gave up, or that is about to end.
   *
   * @param age of the lease on the leader's clock, in nanoseconds
   * @param handedOver has it told another server to take over?
   */
  record ReadByLateLease(Ballot ballot, long age, boolean handedOver) implements MultiPaxosConduct {
    @Override
    public String inWords() {
      return "as leader with ballot "
          + ballot
          + " answered reads by a lease that is "
          + Durations.format(Duration.ofNanos(age))
          + " old"
          + (handedOver ? ", after it had handed over" : "");
    }
  }

  /** A server heeds a candidate although it leads, or hears a leader that does not want that. */
  record HeededRival(Ballot ballot, NodeId candidate) implements MultiPaxosConduct {
    @Override
    public String inWords() {
      return "heeded " + candidate + " although there is a leader with ballot " + ballot;
    }
  }
}
