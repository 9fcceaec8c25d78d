package com.example.workqueue;

import com.example.workqueue.Message.Task;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns commands into events, and derives the queue from the events alone. */
final class Broker extends DurableServer<Message, Broker.Event> {
  private static final Duration VISIBILITY_TIMEOUT = Duration.ofMillis(500);
  private static final Duration SWEEP_INTERVAL = Duration.ofMillis(100);
  private static final int CAPACITY = 64;

  sealed interface Event {}

  record Enqueued(Task task) implements Event {}

  record Leased(long task, long token) implements Event {}

  record Expired(long task) implements Event {}

  record Completed(long task) implements Event {}

  record Compacted(
      long lastTask, long lastToken, List<Task> queue, List<Long> leased, List<Known> requests)
      implements Event {}

  record Known(RequestId id, Task task) {}

  private final Rules rules;
  private final Timer sweep;
  private final Map<Long, Task> queue = new LinkedHashMap<>();
  private final Set<Long> leased = new TreeSet<>();
  private final ReplyCache<Task> requests = new ReplyCache<>();

  /** Not in the log, since monotonic time means nothing after a restart. */
  private final Map<Long, Long> deadlines = new TreeMap<>();

  private long lastTask;
  private long lastToken;

  Broker(Context<Message> context, int compactEvery, Rules rules) {
    super(context, compactEvery);
    this.rules = rules;
    this.sweep = context.timer("sweep", this::expireLeases);
  }

  @Override
  protected void recovered() {
    rules.leasesToRearm(leased).forEach(this::startTimeout);
    sweep.restart(SWEEP_INTERVAL);
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Message.Enqueue(RequestId id, DepositService.Deposit deposit) ->
          enqueue(from, id, deposit);
      case Message.Poll() -> lease(from);
      // The result is in the store, so it does not matter whether the lease has expired.
      case Message.Complete(long task) -> log.append(new Completed(task));
      default -> throw new IllegalArgumentException("not for the broker: " + message);
    }
  }

  private void enqueue(NodeId producer, RequestId id, DepositService.Deposit deposit) {
    // A full queue does not answer, and the producer tries again.
    if (queue.size() < CAPACITY && requests.begin(id)) {
      log.append(new Enqueued(new Task(lastTask + 1, id, deposit.account(), deposit.amount())));
    }
    requests
        .reply(id)
        .ifPresent(task ->
            log.whenDurable(() -> {
              context.report(new Audit.Accepted(task));
              context.send(
                  producer, new Message.Receipt(id, new DepositService.Ticket(task.number())));
            }));
  }

  /** Only the first task of an account is eligible, as in a message group of an SQS FIFO queue. */
  private void lease(NodeId worker) {
    Set<String> accounts = new TreeSet<>();
    for (Task task : queue.values()) {
      if (accounts.add(task.account()) && !leased.contains(task.number())) {
        long token = lastToken + 1;
        log.append(new Leased(task.number(), token));
        startTimeout(task.number());
        log.whenDurable(() -> {
          context.report(new Audit.Delivered(task, token));
          context.send(worker, new Message.Lease(task, token));
        });
        return;
      }
    }
  }

  private void startTimeout(long task) {
    deadlines.put(task, context.nanoTime() + VISIBILITY_TIMEOUT.toNanos());
  }

  private void expireLeases() {
    sweep.restart(SWEEP_INTERVAL);
    deadlines.keySet().retainAll(leased);
    deadlines.forEach((task, deadline) -> {
      if (context.nanoTime() >= deadline) {
        log.append(new Expired(task));
      }
    });
  }

  @Override
  protected void apply(Event event) {
    switch (event) {
      case Enqueued(Task task) -> {
        lastTask = task.number();
        queue.put(task.number(), task);
        requests.complete(task.request(), task);
      }
      case Leased(long task, long token) -> {
        lastToken = token;
        leased.add(task);
      }
      case Expired(long task) -> {
        leased.remove(task);
        rules.requeue(queue, task);
      }
      case Completed(long task) -> {
        leased.remove(task);
        queue.remove(task);
      }
      case Compacted snapshot -> {
        lastTask = rules.lastTask(snapshot);
        lastToken = snapshot.lastToken();
        snapshot.queue().forEach(task -> queue.put(task.number(), task));
        leased.addAll(snapshot.leased());
        snapshot.requests().forEach(known -> requests.complete(known.id(), known.task()));
      }
    }
  }

  @Override
  protected List<Event> snapshot() {
    return List.of(
        new Compacted(
            lastTask,
            lastToken,
            List.copyOf(queue.values()),
            List.copyOf(leased),
            List.copyOf(requests.snapshot(Known::new))));
  }
}
