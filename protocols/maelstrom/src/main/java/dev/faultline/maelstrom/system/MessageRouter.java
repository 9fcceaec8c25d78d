package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.workload.LimitExceeded;
import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import tools.jackson.databind.node.ObjectNode;

/**
 * Numbers and counts the messages of one node, and sends them on the links that Maelstrom would
 * use.
 */
final class MessageRouter {
  private record Delayed(long due, Message message) {}

  private final Context<Message> context;
  private final NodeDirectory directory;
  private final MessageStormDetector storms;
  private final Distribution latency;
  private final Timer loopback;

  /** Maelstrom delays a node's messages to itself like any other, and the simulator does not. */
  private final Queue<Delayed> toSelf =
      new PriorityQueue<>(
          Comparator.comparingLong(Delayed::due)
              .thenComparingLong(delayed -> delayed.message().id()));

  MessageRouter(
      Context<Message> context,
      NodeDirectory directory,
      MessageStormDetector storms,
      Distribution latency) {
    this.context = context;
    this.directory = directory;
    this.storms = storms;
    this.latency = latency;
    this.loopback = context.timer("loopback", this::sendToSelf);
  }

  boolean knows(String name) {
    return name.equals(NodeDirectory.SET_UP_CLIENT) || directory.find(name).isPresent();
  }

  int nextRequestId() {
    return directory.nextRequestId(context.self());
  }

  /** Creates a message, which counts as sent. */
  Message create(String src, String dest, ObjectNode body) {
    Message message = Message.of(directory.nextMessageId(), src, dest, body);
    context.report(new TrafficCollector.Sent(message.involvesClient()));
    storms
        .count(context.self(), message, RunScopedState.virtualNanos(context))
        .ifPresent(storm -> LimitExceeded.report(context, storm));
    return message;
  }

  void countReceived(Message message) {
    context.report(new TrafficCollector.Received(message.involvesClient()));
  }

  /**
   * Sends a message. Maelstrom chooses the link by {@code src}, so a request that a node forwards
   * under a client's name has no latency and crosses partitions. Here it goes through that client.
   */
  void send(Message message) {
    Optional<NodeId> relay =
        Message.isClient(message.src()) && !Message.isClient(context.self().name())
            ? directory.find(message.src())
            : Optional.empty();
    relay.or(() -> directory.find(message.dest())).ifPresent(to -> send(to, message));
  }

  private void send(NodeId to, Message message) {
    if (!to.equals(context.self())) {
      context.send(to, message);
      return;
    }
    long delay =
        Math.max(
            MaelstromDeployment.MIN_LATENCY.toNanos(), latency.sample(context.random().nextLong()));
    toSelf.add(new Delayed(context.nanoTime() + delay, message));
    scheduleLoopback();
  }

  private void sendToSelf() {
    while (!toSelf.isEmpty() && toSelf.element().due() <= context.nanoTime()) {
      context.send(context.self(), toSelf.remove().message());
    }
    scheduleLoopback();
  }

  private void scheduleLoopback() {
    if (!toSelf.isEmpty()) {
      loopback.restart(Math.max(0, toSelf.element().due() - context.nanoTime()));
    }
  }
}
