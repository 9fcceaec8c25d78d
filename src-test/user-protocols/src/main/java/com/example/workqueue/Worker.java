package com.example.workqueue;

import com.example.workqueue.Message.Lease;
import com.example.workqueue.Message.Row;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import java.time.Duration;

/** Works on one task at a time. It has no disk: the broker redelivers what a crash interrupts. */
final class Worker implements Node<Message> {
  private static final Duration RETRY = Duration.ofMillis(100);
  private static final Duration WORK = Duration.ofMillis(20);

  sealed interface State {}

  record Idle() implements State {}

  record Opening(Lease lease) implements State {}

  record Committing(Lease lease, Row row) implements State {}

  private final Context<Message> context;
  private final NodeId broker;
  private final NodeId store;
  private final Rules rules;
  private final Timer timer;
  private State state = new Idle();

  Worker(Context<Message> context, NodeId broker, NodeId store, Rules rules) {
    this.context = context;
    this.broker = broker;
    this.store = store;
    this.rules = rules;
    this.timer = context.timer("request", () -> enter(state));
  }

  @Override
  public void start() {
    enter(state);
  }

  @Override
  public void receive(NodeId from, Message message) {
    switch (state) {
      case Idle() when message instanceof Lease lease -> enter(new Opening(lease));
      case Opening(Lease lease)
          when message instanceof Message.Opened(long token, Row row) && token == lease.token() ->
          work(lease, row);
      case Opening(Lease lease) when message.equals(new Message.Fenced(lease.token())) ->
          finish(lease, rules.completesWhenFenced());
      case Committing(Lease lease, Row row) when message.equals(new Message.Fenced(row.token())) ->
          finish(lease, rules.completesWhenFenced());
      case Committing(Lease lease, Row row)
          when message.equals(new Message.Committed(row.token())) ->
          finish(lease, true);
      default -> {} // A late reply, or a second lease, which is left to expire.
    }
  }

  private void work(Lease lease, Row row) {
    Message.Task task = lease.task();
    if (rules.isBooked(task.number(), row)) {
      finish(lease, true);
    } else {
      state =
          new Committing(
              lease, new Row(row.balance() + task.amount(), task.number(), lease.token()));
      timer.restart(WORK);
    }
  }

  private void finish(Lease lease, boolean completed) {
    if (completed) {
      // Sent once: if it is lost, the next holder finds the task booked.
      context.send(broker, new Message.Complete(lease.task().number()));
    }
    enter(new Idle());
  }

  /** Sends the request of a state, and repeats it until the state changes. */
  private void enter(State next) {
    state = next;
    timer.restart(RETRY);
    switch (next) {
      case Idle() -> context.send(broker, new Message.Poll());
      case Opening(Lease lease) ->
          context.send(store, new Message.Open(lease.task().account(), lease.token()));
      case Committing(Lease lease, Row row) ->
          context.send(store, new Message.Commit(lease.task().account(), row));
    }
  }

  @Override
  public Record view() {
    return (Record) state;
  }
}
