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
    public String inWords() {
      return "sent a request to " + to;
    }
  }

  record RequestAccepted(int edge) implements TrafficFact {
    @Override
    public String inWords() {
      return "accepted a request";
    }
  }

  record RequestServed(int edge) implements TrafficFact {
    @Override
    public String inWords() {
      return "served a request";
    }
  }

  /**
   * A caller still has open calls.
   *
   * @param overdueNanos the time since their mean deadline; negative while that lies ahead
   */
  record CallsOpen(int edge, int count, long overdueNanos) implements TrafficFact {
    @Override
    public String inWords() {
      return "has " + count + (count == 1 ? " open call" : " open calls");
    }
  }
}
