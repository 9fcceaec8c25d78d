package dev.faultline.protocols.balancer;

import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;

/** The facts of load balancing. They are few and small, since runs have millions of requests. */
public sealed interface BalancerFact extends Fact {
  /**
   * A round-robin policy picked a server. The session identifies the picking node's incarnation.
   */
  record Picked(NodeId server, int session) implements BalancerFact {
    @Override
    public String inWords() {
      return "picked " + server;
    }
  }

  /**
   * A request was sent again as a retry or a hedge.
   *
   * @param attempt the attempt number on this hop, from 2
   */
  record Repeated(RequestId request, int attempt) implements BalancerFact {
    @Override
    public String inWords() {
      return "made attempt " + attempt + " of " + request;
    }
  }

  /**
   * A server has executed a request.
   *
   * @param senderSession the sender's session plus the attempt number
   * @param serverSession identifies the server's incarnation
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
   * The counts of the requests that this incarnation of a node sent to one host, or received as a
   * server.
   *
   * @param at the receiver of the requests
   * @param failed the number of failed requests, including timeouts
   * @param inFlight the number of open requests, as counted for the policy or by a server's workers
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
   * The timing of the requests in {@link CountedRequests}, on the node's clock.
   *
   * @param inFlightNanos the number in flight, integrated over time
   * @param latencyNanos the total latency of the completed requests
   * @param ageNanos the total age of the open requests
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
