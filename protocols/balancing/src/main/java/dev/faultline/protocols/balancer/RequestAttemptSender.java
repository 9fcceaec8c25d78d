package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.calls.RetryPolicy;
import dev.faultline.protocols.balancer.health.HostSet;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.values.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends attempts to the hosts that a policy picks, and tracks them until they end.
 *
 * @param <R> a request
 */
public final class RequestAttemptSender<R> {

  private final Context<?> context;
  private final CallSettings calls;
  private final RetryPolicy.Target retryTarget;
  private final Upstreams upstreams;
  private final HostSet hostSet;
  private final Policy policy;
  private final AttemptTransport<R> transport;
  private final AttemptDeadlineTracker deadlines;
  private final HostPicker picker;

  /** Null without a connect timeout, where attempts need no connection. */
  private final @Nullable ConnectionPool connections;

  /** Creates a sender; {@code hostSet} offers the policy some of the {@code upstreams}. */
  public RequestAttemptSender(
      Context<?> context,
      CallSettings calls,
      Upstreams upstreams,
      HostSet hostSet,
      String policyName,
      Policy policy,
      AttemptTransport<R> transport) {
    this.context = context;
    this.calls = calls;
    this.retryTarget =
        hostSet.isOneAddress()
            ? RetryPolicy.Target.ANY
            : calls.retries().map(RetryPolicy::host).orElse(RetryPolicy.Target.UNTRIED);
    this.upstreams = upstreams;
    this.hostSet = hostSet;
    this.policy = policy;
    this.transport = transport;
    this.deadlines = new AttemptDeadlineTracker(context, attempt -> end(attempt, Answer.NONE));
    this.picker = new HostPicker(context, policyName, policy, hostSet, upstreams);
    this.connections =
        calls
            .connectTimeout()
            .map(timeout -> new ConnectionPool(context, timeout, transport, this::end))
            .orElse(null);
  }

  /**
   * Sends an attempt; returns null if no host is eligible.
   *
   * @param number see {@link Call#attempt}
   * @param leftNanos the time until the request's deadline
   * @param earlier the previous attempt of the request
   * @param done receives the result once, by the deadline, unless the attempt is cancelled
   */
  @Nullable RequestAttempt dispatch(
      R request,
      int number,
      long leftNanos,
      @Nullable RequestAttempt earlier,
      Consumer<Answer> done) {
    long key = transport.key(request);
    Upstream upstream =
        switch (retryTarget) {
          case UNTRIED -> picker.pick(key, Call.attemptsBefore(number), earlier);
          case ANY -> picker.pick(key, 0, null);
          case PREVIOUS_HOSTS -> picker.pickTwice(key, earlier);
        };
    if (upstream == null) {
      return null;
    }
    long timeoutNanos = calls.timeoutNanos(leftNanos);
    RequestAttempt attempt = upstream.begin(context.nanoTime(), timeoutNanos, done, earlier);
    if (connections == null || connections.takeIdle(upstream.id())) {
      deadlines.add(attempt);
      hostSet.sent(upstream, attempt.sentNanos);
      transport.send(upstream.id(), request, attempt.sequence, number, timeoutNanos);
    } else {
      hostSet.sent(upstream, attempt.sentNanos);
      connections.open(attempt, leftNanos, left -> sendConnected(attempt, request, number, left));
    }
    return attempt;
  }

  /** Starts the attempt's timeout only now, as Envoy's {@code onPoolReady} does. */
  private void sendConnected(RequestAttempt attempt, R request, int number, long leftNanos) {
    long timeoutNanos = calls.timeoutNanos(leftNanos);
    attempt.deadlineNanos = context.nanoTime() + timeoutNanos;
    deadlines.add(attempt);
    transport.send(attempt.upstream.id(), request, attempt.sequence, number, timeoutNanos);
  }

  /**
   * Sends or fails the attempt that waits for this connection. One that has been sent is left
   * alone, because a copy of its handshake can be refused while it is executed.
   */
  void connectEnded(NodeId host, long sequence, boolean isAccepted) {
    RequestAttempt attempt = find(host, sequence);
    if (attempt == null || connections == null) {
      return;
    }
    if (isAccepted) {
      connections.established(attempt);
    } else if (connections.abandon(attempt)) {
      end(attempt, Answer.REFUSED);
    }
  }

  AttemptTransport<R> transport() {
    return transport;
  }

  /** Passes each host that the policy picks to a listener. */
  void onPick(Consumer<Host> listener) {
    picker.onPick(listener);
  }

  /** Cancels an open attempt, without counting it against the host in policy or health state. */
  void cancel(RequestAttempt attempt) {
    long now = context.nanoTime();
    boolean wasSent = stopWaiting(attempt);
    attempt.upstream.end(attempt, Status.TIMED_OUT, now - attempt.sentNanos, now);
    if (wasSent) {
      transport.cancel(attempt.upstream.id(), attempt.sequence);
    }
  }

  /** Ends an attempt with the host's answer, unless it has ended already. */
  public void answered(NodeId from, long sequence, Answer answer) {
    RequestAttempt attempt = find(from, sequence);
    if (attempt != null) {
      stopWaiting(attempt);
      if (connections != null && answer != Answer.REFUSED) {
        connections.release(from);
      }
      end(attempt, answer);
    }
  }

  /** Handles a connection reset. The open attempts on it may have been executed. */
  public void disconnected(NodeId peer) {
    if (connections != null) {
      connections.closeIdle(peer);
    }
    failOpenAttempts(peer, Answer.RESET);
  }

  /** Ends all open attempts to a host with this failure, or as refused if they were not sent. */
  public void failOpenAttempts(NodeId peer, Answer failure) {
    Upstream upstream = upstreams.find(peer);
    if (upstream == null) {
      return;
    }
    for (RequestAttempt attempt : upstream.openAttempts()) {
      // The end of one attempt may have cancelled another.
      if (attempt.isOpen()) {
        end(attempt, stopWaiting(attempt) ? failure : Answer.REFUSED);
      }
    }
  }

  private @Nullable RequestAttempt find(NodeId host, long sequence) {
    Upstream upstream = upstreams.find(host);
    return upstream == null ? null : upstream.find(sequence);
  }

  /** Stops the timeout of an open attempt, and returns whether its request has been sent. */
  private boolean stopWaiting(RequestAttempt attempt) {
    if (connections != null && connections.abandon(attempt)) {
      return false;
    }
    deadlines.remove(attempt);
    return true;
  }

  private void end(RequestAttempt attempt, Answer answer) {
    long now = context.nanoTime();
    Status status = answer.status();
    long latencyNanos = upstreams.rules().latencyNanos(status, now - attempt.sentNanos);
    attempt.upstream.end(attempt, status, latencyNanos, now);
    policy.ended(attempt.upstream, status, latencyNanos, now);
    hostSet.ended(attempt.upstream, status, now);
    if (answer != Answer.SERVED) {
      hostSet.failed(attempt.upstream, answer.failure(), now);
    }
    transport.ended(attempt.upstream.id(), attempt.sequence, answer);
    attempt.done.accept(answer);
  }
}
