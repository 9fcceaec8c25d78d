package dev.faultline.protocols.balancer;

import dev.faultline.network.Envelope;
import dev.faultline.network.Handshake;
import dev.faultline.network.HandshakeMessage;
import dev.faultline.network.Sized;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.health.HealthMessage;
import dev.faultline.values.NodeId;

public sealed interface BalancerMessage {
  /**
   * One attempt of a request on one hop.
   *
   * @param session identifies the sender's incarnation
   * @param sequence numbers the session's calls to this receiver, from 1
   * @param attempt identifies the attempt within its request, across all hops; 0 for the first
   * @param timeoutNanos the sender's timeout; it is relative because clocks differ
   */
  record Call(RequestPayload demand, int session, long sequence, int attempt, long timeoutNanos)
      implements BalancerMessage, Sized {
    @Override
    public long bytes() {
      return demand.sizes().request();
    }

    CallId id(NodeId sender) {
      return new CallId(sender, session, sequence);
    }

    /** Returns the attempt number with which a balancer starts when it forwards this call. */
    int nextHop() {
      return attempt * CallSettings.MOST_ATTEMPTS;
    }

    /** Decodes an attempt number into the count of earlier attempts by client and balancer. */
    static int attemptsBefore(int attempt) {
      return attempt / CallSettings.MOST_ATTEMPTS + attempt % CallSettings.MOST_ATTEMPTS;
    }

    Reply reply(Answer answer) {
      return new Reply(
          session, sequence, answer, answer == Answer.SERVED ? demand.sizes().answer() : 0);
    }
  }

  record Reply(int session, long sequence, Answer answer, long bytes)
      implements BalancerMessage, Sized {}

  /** Opens a connection for the call with this sequence number, as TCP's SYN does. */
  record Connect(int session, long sequence)
      implements BalancerMessage, Handshake, HandshakeMessage {
    @Override
    public ConnectReply accepted() {
      return reply(true);
    }

    ConnectReply reply(boolean isAccepted) {
      return new ConnectReply(session, sequence, isAccepted);
    }
  }

  record ConnectReply(int session, long sequence, boolean isAccepted) implements BalancerMessage {}

  /** Cancels a call because another attempt finished first. */
  record Cancel(int session, long sequence) implements BalancerMessage {
    CallId id(NodeId sender) {
      return new CallId(sender, session, sequence);
    }
  }

  /** Subscribes to a server's load reports or idle notices. */
  record Subscribe() implements BalancerMessage {}

  /** Reports a server's load, where 1 means that all its workers are busy. */
  record LoadReport(double load) implements BalancerMessage {}

  /** The server has a free worker. */
  record IdleNotice() implements BalancerMessage {}

  record Health(HealthMessage content) implements BalancerMessage, Envelope {}
}
