package dev.faultline.protocols.balancer;

import dev.faultline.network.Envelope;
import dev.faultline.network.Sized;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.health.HealthMessage;
import dev.faultline.values.NodeId;

/** What clients, balancers and servers send each other. */
public sealed interface BalancerMessage {
  /**
   * A request on one hop of its way.
   *
   * @param session tells the lives of the sender apart
   * @param sequence from 1, among the calls of that session to this receiver
   * @param attempt tells the attempts of a request apart, over all hops; 0 for the first
   * @param patienceNanos how long the sender waits; no point in time, for clocks differ
   */
  record Call(Demand demand, int session, long sequence, int attempt, long patienceNanos)
      implements BalancerMessage, Sized {
    @Override
    public long bytes() {
      return demand.sizes().request();
    }

    CallId id(NodeId sender) {
      return new CallId(sender, session, sequence);
    }

    /** The number of the first attempt that a balancer makes for this call. */
    int nextHop() {
      return attempt * CallSettings.MOST_ATTEMPTS;
    }

    /** How many attempts the client and the balancer have made before the one with a number. */
    static int attemptsBefore(int attempt) {
      return attempt / CallSettings.MOST_ATTEMPTS + attempt % CallSettings.MOST_ATTEMPTS;
    }

    Reply reply(Answer answer) {
      return new Reply(
          session, sequence, answer, answer == Answer.SERVED ? demand.sizes().answer() : 0);
    }
  }

  /** How a call ended. */
  record Reply(int session, long sequence, Answer answer, long bytes)
      implements BalancerMessage, Sized {}

  /** A call is not waited for any more: another attempt was faster. */
  record Cancel(int session, long sequence) implements BalancerMessage {
    CallId id(NodeId sender) {
      return new CallId(sender, session, sequence);
    }
  }

  /** Asks a server for its load reports or idle notices. */
  record Subscribe() implements BalancerMessage {}

  /** The load of a server: 1 keeps all its workers busy. */
  record LoadReport(double load) implements BalancerMessage {}

  /** The server has a free worker. */
  record IdleNotice() implements BalancerMessage {}

  /** Health checks and their answers. */
  record Health(HealthMessage content) implements BalancerMessage, Envelope {}
}
