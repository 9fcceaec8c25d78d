package dev.faultline.protocols.generals;

import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;

/** The facts of the protocol {@code generals}. */
public sealed interface GeneralsFact extends Fact {
  /** A general's process has started. */
  record Started() implements GeneralsFact, SilentFact {}

  record Proposed(AgreementId id, AttackOrRetreat order) implements GeneralsFact {
    @Override
    public String describe() {
      return "proposed " + order + " in agreement " + id;
    }
  }

  record Joined(AgreementId id) implements GeneralsFact {
    @Override
    public String describe() {
      return "joined agreement " + id;
    }
  }

  /**
   * A lieutenant has accepted its first message with this order; explanations show that message.
   */
  record Received(AgreementId id, AttackOrRetreat order, NodeId from) implements GeneralsFact {
    @Override
    public String describe() {
      return "received " + order + " from " + from + " in agreement " + id;
    }
  }

  /** A general has finished the last round, after sending {@code messages} to lieutenants. */
  record Decided(AgreementId id, AttackOrRetreat order, int messages) implements GeneralsFact {
    @Override
    public String describe() {
      return "decided to " + order + " in agreement " + id;
    }
  }

  /** A client has enough equal replies. */
  record Learned(AgreementId id, AttackOrRetreat order) implements GeneralsFact {
    @Override
    public String describe() {
      return "learned " + order + " as the result of agreement " + id;
    }
  }
}
