package com.example.outbox;

import com.example.outbox.OutboxMessage.Cycle;
import com.example.outbox.OutboxMessage.Fenced;
import com.example.outbox.OutboxMessage.LeaseDenied;
import com.example.outbox.OutboxMessage.Poll;
import com.example.outbox.OutboxMessage.Publish;
import com.example.outbox.OutboxMessage.PublishAck;
import com.example.outbox.OutboxMessage.Rows;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Polls the outbox and publishes its rows. Only one batch is in flight, which keeps the order and
 * limits a repetition after a failure to one batch.
 */
final class MessageRelay implements Node<OutboxMessage> {
  private static final int MAX_PUBLISH_ATTEMPTS = 5;

  record LeaseAcquired(long term) implements Leadership {}

  record View(long epoch, long publishedUpTo, boolean publishing) {}

  private final Context<OutboxMessage> context;
  private final OutboxConfig config;
  private final OutboxRules rules;
  private final Timer timer;
  private Cycle cycle = new Cycle(0, 0);
  private @Nullable Publish inFlight;
  private int attempts;
  private long epoch;
  private long publishedUpTo;

  MessageRelay(Context<OutboxMessage> context, OutboxConfig config, OutboxRules rules) {
    this.context = context;
    this.config = config;
    this.rules = rules;
    this.timer = context.timer("send", this::send);
  }

  @Override
  public void start() {
    cycle = new Cycle(context.random().nextLong(1, Long.MAX_VALUE), 0);
    send();
  }

  @Override
  public void receive(NodeId from, OutboxMessage message) {
    switch (message) {
      case Rows rows when rows.cycle().equals(cycle) && inFlight == null -> onRows(rows);
      case LeaseDenied(Cycle denied) when denied.equals(cycle) && inFlight == null -> idle();
      case Fenced(Cycle fenced) when fenced.equals(cycle) -> idle();
      case PublishAck(Cycle acknowledged) when acknowledged.equals(cycle) -> endBatch(true);
      default -> {} // A duplicate, or a response to an earlier cycle.
    }
  }

  private void onRows(Rows rows) {
    if (rows.epoch() != epoch) {
      epoch = rows.epoch();
      context.report(new LeaseAcquired(epoch));
    }
    if (rows.events().isEmpty()) {
      idle();
    } else {
      inFlight = new Publish(cycle, epoch, rows.events());
      send();
    }
  }

  private void send() {
    timer.restart(Duration.ofMillis(config.requestTimeoutMs()));
    if (inFlight == null) {
      context.send(OutboxProtocol.DATABASE, new Poll(cycle, publishedUpTo));
    } else if (attempts++ < MAX_PUBLISH_ATTEMPTS) {
      context.send(OutboxProtocol.BROKER, inFlight);
    } else {
      endBatch(rules.marksAbandonedBatch());
    }
  }

  private void endBatch(boolean published) {
    if (published) {
      publishedUpTo = Objects.requireNonNull(inFlight).events().getLast().sequence();
    }
    nextCycle();
    send();
  }

  private void idle() {
    nextCycle();
    timer.restart(Duration.ofMillis(config.pollIntervalMs()));
  }

  private void nextCycle() {
    cycle = new Cycle(cycle.instance(), cycle.number() + 1);
    inFlight = null;
    attempts = 0;
  }

  @Override
  public Record view() {
    return new View(epoch, publishedUpTo, inFlight != null);
  }
}
