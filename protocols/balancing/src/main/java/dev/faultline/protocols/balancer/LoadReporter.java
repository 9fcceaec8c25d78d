package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.balancer.BalancerMessage.IdleNotice;
import dev.faultline.protocols.balancer.BalancerMessage.LoadReport;
import dev.faultline.protocols.balancer.policy.Feedback;
import dev.faultline.values.NodeId;
import dev.faultline.work.Workers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sends a server's load reports or idle notices to its callers and subscribers. */
final class LoadReporter {
  private final Context<BalancerMessage> context;
  private final BalancerConfig config;
  private final Feedback feedback;
  private final Workers<?> workers;
  private final Timer period;
  private final Timer delay;
  private final List<NodeId> subscribers = new ArrayList<>();

  /** The subscribers as a set, for membership tests; never iterated. */
  private final Set<NodeId> known = new HashSet<>();

  private final Deque<Delayed> delayed = new ArrayDeque<>();
  private LoadReport published = new LoadReport(0);
  private long measuredNanos;
  private long busyNanos;

  private record Delayed(LoadReport report, long sendAtNanos) {}

  LoadReporter(
      Context<BalancerMessage> context,
      BalancerConfig config,
      Feedback feedback,
      Workers<?> workers) {
    this.context = context;
    this.config = config;
    this.feedback = feedback;
    this.workers = workers;
    this.period =
        context.timer(
            "report period",
            feedback == Feedback.LOAD_REPORTS ? this::measure : this::noticeIfIdle);
    this.delay = context.timer("report delay", this::publishReady);
    this.measuredNanos = context.nanoTime();
  }

  void start() {
    if (feedback == Feedback.LOAD_REPORTS) {
      period.restart(TimerPhase.firstDelay(context, config.reportPeriod()));
    }
  }

  void subscribe(NodeId node) {
    if (feedback == Feedback.NONE || !known.add(node)) {
      return;
    }
    subscribers.add(node);
    if (feedback == Feedback.LOAD_REPORTS) {
      context.send(node, published);
    } else if (subscribers.size() == 1) {
      noticeIfIdle();
    }
  }

  /** Sends an idle notice if a worker is free. It is repeated, because it may get lost. */
  void noticeIfIdle() {
    if (feedback == Feedback.IDLE_NOTICES
        && workers.busy() < config.workers()
        && !subscribers.isEmpty()) {
      context.send(subscribers.get(context.random().nextInt(subscribers.size())), new IdleNotice());
      period.restart(config.reportPeriod());
    }
  }

  private void measure() {
    long now = context.nanoTime();
    double load =
        switch (config.reportMetric()) {
          case REQUESTS -> workers.busy() + workers.waiting();
          case UTILISATION -> (double) (workers.busyNanos() - busyNanos) / (now - measuredNanos);
        };
    measuredNanos = now;
    busyNanos = workers.busyNanos();
    delayed.add(
        new Delayed(new LoadReport(load / config.workers()), now + config.reportDelay().toNanos()));
    publishReady();
    period.restart(config.reportPeriod());
  }

  private void publishReady() {
    long now = context.nanoTime();
    while (!delayed.isEmpty() && delayed.getFirst().sendAtNanos() <= now) {
      published = delayed.removeFirst().report();
      subscribers.forEach(subscriber -> context.send(subscriber, published));
    }
    if (!delayed.isEmpty()) {
      delay.restart(delayed.getFirst().sendAtNanos() - now);
    }
  }
}
