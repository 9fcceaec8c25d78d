package dev.faultline.protocols.balancer;

import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;

/** What the nodes of a balanced system report. Runs have millions of requests, so it is little. */
public sealed interface BalancerFact extends Fact {
  /** A policy that has cycles picked a server, in this session of the node. */
  record Picked(NodeId server, int session) implements BalancerFact {
    @Override
    public String inWords() {
      return "picked " + server;
    }
  }

  /**
   * A request was sent again: a retry or a hedge.
   *
   * @param attempt from 2, on this hop
   */
  record Repeated(RequestId request, int attempt) implements BalancerFact {
    @Override
    public String inWords() {
      return "made attempt " + attempt + " of " + request;
    }
  }

  /**
   * A server has done the work of a request.
   *
   * @param senderSession of the node that it came from, plus the number of the attempt
   * @param serverSession tells the lives of the server apart
   */
  record Executed(RequestId request, int senderSession, int serverSession)
      implements BalancerFact, Effectuation {
    @Override
    public long requestKey() {
      return Hash.combine(
          Hash.combine(request.client().key(), request.session()), request.number());
    }

    @Override
    public String inWords() {
      return "executed " + request;
    }
  }

  /**
   * The requests that a node sent to another in this life, or got as a server.
   *
   * @param at who got them
   * @param failed those that timed out included
   * @param inFlight as policies see it, or as the workers of a server have it
   */
  record CountedRequests(NodeId at, long sent, long succeeded, long failed, int inFlight)
      implements BalancerFact {
    @Override
    public String inWords() {
      return "counted "
          + sent
          + " sent to "
          + at
          + ": "
          + succeeded
          + " succeeded, "
          + failed
          + " failed, "
          + inFlight
          + " in flight";
    }
  }

  /**
   * The time that the same requests took, on the node's clock.
   *
   * @param inFlightNanos the number in flight, integrated over time
   * @param latencyNanos the latencies of those that ended, taken together
   * @param ageNanos the ages of the others, taken together
   */
  record TimedRequests(NodeId at, long inFlightNanos, long latencyNanos, long ageNanos)
      implements BalancerFact {
    @Override
    public String inWords() {
      return "measured "
          + Durations.format(latencyNanos + ageNanos)
          + " in all for requests to "
          + at;
    }
  }
}
