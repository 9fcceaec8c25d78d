package dev.faultline.protocols.multipaxos;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;

/**
 * Diagnostic facts about reads and elections, for invariants that detect root causes. Most are
 * rare, and some are reported only by a server with a flaw.
 */
public interface MultiPaxosDiagnosticFact extends Fact {
  /**
   * A leader serves its first read or ReadIndex request under its ballot.
   *
   * @param executed the last slot that it has executed
   * @param alone whether it has neither a lease nor a response from any other server
   */
  record ReadsBegan(Ballot ballot, long executed, boolean alone)
      implements MultiPaxosDiagnosticFact {
    @Override
    public String describe() {
      return "as leader with ballot "
          + ballot
          + " began to answer reads as of slot "
          + executed
          + (alone ? ", alone" : "");
    }
  }

  /**
   * A leader serves lease reads in the last tenth of its lease, or after it started a leadership
   * transfer.
   *
   * @param age the age of the lease on the leader's clock, in nanoseconds
   * @param handedOver whether it has started a leadership transfer
   */
  record ReadByLateLease(Ballot ballot, long age, boolean handedOver)
      implements MultiPaxosDiagnosticFact {
    @Override
    public String describe() {
      return "as leader with ballot "
          + ballot
          + " answered reads by a lease that is "
          + Durations.format(Duration.ofNanos(age))
          + " old"
          + (handedOver ? ", after it had handed over" : "");
    }
  }

  /**
   * A server handled a candidate's request although it has a live leader, and no leadership
   * transfer is in progress.
   */
  record HeededRival(Ballot ballot, NodeId candidate) implements MultiPaxosDiagnosticFact {
    @Override
    public String describe() {
      return "heeded " + candidate + " although there is a leader with ballot " + ballot;
    }
  }
}
