package dev.faultline.protocols.services;

import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;

/** The steps of each attempt, which only invariants see. */
public sealed interface TrafficFact extends SilentFact {

  /**
   * A caller has sent an attempt.
   *
   * @param appliedRevision the revision whose endpoints must have reached the caller; 0 if the
   *     attempt does not depend on them, because it reuses a connection or no pod is ready
   */
  record AttemptSent(int edge, NodeId to, long appliedRevision) implements TrafficFact {
    @Override
    public String describe() {
      return "sent a request to " + to;
    }
  }

  record RequestAccepted(int edge) implements TrafficFact {
    @Override
    public String describe() {
      return "accepted a request";
    }
  }

  record RequestServed(int edge) implements TrafficFact {
    @Override
    public String describe() {
      return "served a request";
    }
  }

  /** A call is still open so long after its deadline. */
  record CallOverdue(int edge, long overdueNanos) implements TrafficFact {
    @Override
    public String describe() {
      return "has a call that is open after its deadline";
    }
  }
}
