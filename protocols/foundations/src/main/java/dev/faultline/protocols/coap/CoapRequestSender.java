package dev.faultline.protocols.coap;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.OutOfMessageIds;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.coap.CoapMessage.Confirmable;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Created;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Sends a client's requests to one server, and retransmits them until they are acknowledged. */
final class CoapRequestSender {
  private final Context<CoapMessage> context;
  private final NodeId server;
  private final CoapRules rules;
  private final MessageIdAllocator messageIds;
  private final Timer messageIdTimer;
  private final Deque<Queued> queue = new ArrayDeque<>();

  /** The outstanding exchanges by token; never iterated. */
  private final Map<Long, Exchange> outstanding = new HashMap<>();

  /** The retransmission timeouts by token. */
  private final TimerQueue<Long> timeouts;

  private long nextToken;

  private record Queued(
      long since, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Created>> done) {}

  private static final class Exchange {
    final Confirmable request;
    final long started;
    final Queued caller;
    int retransmissions;
    long timeoutNanos;

    Exchange(Confirmable request, long started, Queued caller) {
      this.request = request;
      this.started = started;
      this.caller = caller;
    }
  }

  CoapRequestSender(
      Context<CoapMessage> context, NodeId server, int messageIdBits, CoapRules rules) {
    this.context = context;
    this.server = server;
    this.rules = rules;
    this.messageIds =
        new MessageIdAllocator(messageIdBits, rules.messageIdLifetimeNanos(), context.random());
    this.messageIdTimer = context.timer("message ID expiry", this::startQueued);
    this.timeouts = new TimerQueue<>(context, "retransmission timeout", this::onTimeout);
    // Random, so that no response to an earlier incarnation matches.
    this.nextToken = context.random().nextLong(1L << 62);
  }

  void post(long timeoutNanos, OperationLabels labels, Consumer<Outcome<Created>> done) {
    queue.addLast(new Queued(context.nanoTime(), timeoutNanos, labels, done));
    startQueued();
  }

  private void startQueued() {
    long now = context.nanoTime();
    while (!queue.isEmpty()) {
      Queued next = queue.getFirst();
      if (now - next.since() >= next.timeoutNanos()) {
        queue.removeFirst(); // The caller no longer waits for it.
      } else if (rules.mayStart(outstanding.size()) && !waitForMessageId(now)) {
        start(queue.removeFirst(), now);
      } else {
        return;
      }
    }
  }

  /** Returns whether no message ID is free, in which case the timer is set for the next one. */
  private boolean waitForMessageId(long now) {
    long waitNanos = messageIds.nanosUntilFree(now);
    if (waitNanos > 0 && !messageIdTimer.isRunning()) {
      context.report(new OutOfMessageIds(server));
      messageIdTimer.restart(waitNanos);
    }
    return waitNanos > 0;
  }

  private void start(Queued queued, long now) {
    Confirmable request = new Confirmable(messageIds.allocate(now), nextToken++);
    Exchange exchange = new Exchange(request, now, queued);
    outstanding.put(request.token(), exchange);
    transmit(exchange, rules.initialTimeoutNanos(context.random()));
  }

  private void transmit(Exchange exchange, long timeoutNanos) {
    Confirmable request = exchange.request;
    exchange.timeoutNanos = timeoutNanos;
    timeouts.set(request.token(), Duration.ofNanos(timeoutNanos));
    context.send(server, request);
    context.report(
        new Transmitted(
            server,
            request.messageId(),
            request.token(),
            exchange.retransmissions,
            timeoutNanos,
            context.nanoTime()));
  }

  private void onTimeout(long token) {
    Exchange exchange = Objects.requireNonNull(outstanding.get(token));
    long now = context.nanoTime();
    if (rules.mayRetransmit(exchange.retransmissions, now - exchange.started)) {
      exchange.retransmissions++;
      transmit(exchange, rules.nextTimeoutNanos(exchange.timeoutNanos));
    } else {
      Confirmable request = exchange.request;
      Outcome<Created> outcome = rules.outcomeOfGivingUp();
      boolean unknown = outcome instanceof Outcome.Unknown;
      context.report(new GaveUp(server, request.messageId(), request.token(), unknown, now));
      exchange.caller.labels().error("MAX_RETRANSMIT");
      finish(exchange, outcome);
    }
  }

  /** §5.3.2: a piggybacked response must match both the message ID and the token. */
  void onAcknowledgement(Acknowledgement ack) {
    Exchange exchange = outstanding.get(ack.token());
    if (exchange != null && exchange.request.messageId() == ack.messageId()) {
      context.report(
          new Acknowledged(server, ack.messageId(), exchange.request.token(), ack.reading()));
      finish(exchange, new Outcome.Ok<>(new Created(ack.reading())));
    }
  }

  private void finish(Exchange exchange, Outcome<Created> outcome) {
    outstanding.remove(exchange.request.token());
    timeouts.cancel(exchange.request.token());
    exchange.caller.done().accept(outcome);
    startQueued();
  }

  record View(NodeId server, int outstanding, int queued) {}

  View view() {
    return new View(server, outstanding.size(), queue.size());
  }
}
