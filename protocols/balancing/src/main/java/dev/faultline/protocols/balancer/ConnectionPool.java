package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * A caller's keep-alive connections, each for one attempt at a time, as in HTTP/1.1. A request is
 * sent only once it has a connection, so one that fails to get it has not been executed.
 */
final class ConnectionPool {
  /** TCP's initial retransmission timeout, which doubles each time (RFC 6298, 2.1 and 5.5). */
  private static final long INITIAL_RTO_NANOS = Duration.ofSeconds(1).toNanos();

  private final Context<?> context;
  private final long timeoutNanos;
  private final AttemptTransport<?> transport;
  private final BiConsumer<RequestAttempt, Answer> failed;
  private final TimerQueue<RequestAttempt> timers;

  /** The number of idle connections of each host that has any; never iterated. */
  private final Map<NodeId, Integer> idle = new HashMap<>();

  /** The attempts that wait for a connection; never iterated. */
  private final Map<RequestAttempt, Waiting> waiting = new HashMap<>();

  private record Waiting(long requestDeadlineNanos, LongConsumer send) {}

  ConnectionPool(
      Context<?> context,
      Duration timeout,
      AttemptTransport<?> transport,
      BiConsumer<RequestAttempt, Answer> failed) {
    this.context = context;
    this.timeoutNanos = timeout.toNanos();
    this.transport = transport;
    this.failed = failed;
    this.timers = new TimerQueue<>(context, "connect timeout", this::connectOrFail);
  }

  /** Takes an idle connection to a host; returns false if there is none. */
  boolean takeIdle(NodeId host) {
    boolean hasIdle = idle.containsKey(host);
    idle.computeIfPresent(host, (any, count) -> count == 1 ? null : count - 1);
    return hasIdle;
  }

  /** Keeps the connection of an attempt that was answered. Any other end closes it. */
  void release(NodeId host) {
    idle.merge(host, 1, Integer::sum);
  }

  void closeIdle(NodeId host) {
    idle.remove(host);
  }

  /**
   * Opens a connection for an attempt.
   *
   * @param leftNanos the time until the request's deadline, above 0
   * @param send receives what is left of that time once the connection is established
   */
  void open(RequestAttempt attempt, long leftNanos, LongConsumer send) {
    waiting.put(attempt, new Waiting(attempt.sentNanos + leftNanos, send));
    connectOrFail(attempt);
  }

  void established(RequestAttempt attempt) {
    Waiting request = waiting.get(attempt);
    // A caller that was paused can get here after the deadline. Its timer then ends the attempt.
    if (request != null && request.requestDeadlineNanos() > context.nanoTime()) {
      abandon(attempt);
      request.send().accept(request.requestDeadlineNanos() - context.nanoTime());
    }
  }

  /** Stops connecting for an attempt; returns false if it does not wait for a connection. */
  boolean abandon(RequestAttempt attempt) {
    timers.cancel(attempt);
    return waiting.remove(attempt) != null;
  }

  private void connectOrFail(RequestAttempt attempt) {
    long now = context.nanoTime();
    long waitedNanos = now - attempt.sentNanos;
    long untilDeadline = Objects.requireNonNull(waiting.get(attempt)).requestDeadlineNanos() - now;
    long leftNanos = Math.min(timeoutNanos - waitedNanos, untilDeadline);
    if (leftNanos > 0) {
      transport.connect(attempt.upstream.id(), attempt.sequence);
      timers.set(attempt, Duration.ofNanos(Math.min(leftNanos, waitedNanos + INITIAL_RTO_NANOS)));
    } else {
      waiting.remove(attempt);
      failed.accept(attempt, untilDeadline > 0 ? Answer.REFUSED : Answer.NONE);
    }
  }
}
