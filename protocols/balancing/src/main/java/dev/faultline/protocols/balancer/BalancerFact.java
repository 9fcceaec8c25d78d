package dev.faultline.protocols.balancer;

import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;

/** The events that load balancing reports. They are small, as runs have millions of requests. */
public sealed interface BalancerFact extends Fact {
  /** A round-robin policy picked a server; {@code session} is the picker's incarnation id. */
  record Picked(NodeId server, int session) implements BalancerFact {
    @Override
    public String describe() {
      return "picked " + server;
    }
  }

  /** A request was sent again, as a retry or a hedge; attempts on this hop count from 1. */
  record Repeated(RequestId request, int attempt) implements BalancerFact {
    @Override
    public String describe() {
      return "made attempt " + attempt + " of " + request;
    }
  }

  /**
   * A server has executed a request.
   *
   * @param senderSession the sender's incarnation id plus the attempt number
   * @param serverSession the server's incarnation id
   */
  record Executed(RequestId request, int senderSession, int serverSession)
      implements BalancerFact, Effectuation {
    @Override
    public long requestKey() {
      return Hash.combine(
          Hash.combine(request.client().key(), request.session()), request.number());
    }

    @Override
    public String describe() {
      return "executed " + request;
    }
  }

  /**
   * The request counters of one incarnation: a caller's for one host, or a server's for itself.
   *
   * @param at the receiver of the requests
   * @param failed includes timeouts
   * @param inFlight counted separately: by the policy's active count, or by the server's workers
   */
  record CountedRequests(NodeId at, long sent, long succeeded, long failed, int inFlight)
      implements BalancerFact {
    @Override
    public String describe() {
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
    public String describe() {
      return "measured "
          + NumberFormats.duration(latencyNanos + ageNanos)
          + " in all for requests to "
          + at;
    }
  }
}
