package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.kit.PeriodicTimer;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Cancel;
import dev.faultline.protocols.services.ServicesMessage.PodMetric;
import dev.faultline.protocols.services.ServicesMessage.PodUsage;
import dev.faultline.protocols.services.config.ProcessSpec;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The threads of a process, and the first-in, first-out queue of the requests that wait for one.
 */
final class ThreadPool {

  private final Context<ServicesMessage> context;
  private final int size;
  private final int queueLimit;
  private final Deque<RequestExecution> queue = new ArrayDeque<>();
  private int busy;
  private Runnable whenIdle = () -> {};

  /** The number of busy threads, integrated over the time from the last report until the change. */
  private double busyNanos;

  private long changedNanos;
  private long reportedNanos;

  ThreadPool(Context<ServicesMessage> context, ProcessSpec spec) {
    this.context = context;
    this.size = spec.threads().most();
    this.queueLimit = spec.queue().most();
    this.changedNanos = context.nanoTime();
    this.reportedNanos = changedNanos;
  }

  void submit(RequestExecution request) {
    if (busy < size) {
      addBusy(1);
      request.runOn(this);
    } else if (queue.size() < queueLimit) {
      request.queuedNanos = context.nanoTime();
      queue.add(request);
    } else {
      request.finish(Answer.QUEUE_FULL);
    }
  }

  /** Passes a thread to the next request whose propagated deadline has not passed. */
  void release() {
    // Requests wait only while all threads are busy.
    while (busy == size && !queue.isEmpty()) {
      RequestExecution next = queue.remove();
      if (!next.hasExpired()) {
        next.runOn(this);
        return;
      }
      next.finish(Answer.NONE);
    }
    addBusy(-1);
    if (busy == 0) {
      whenIdle.run();
    }
  }

  /** Drops a request that still waits. One that has a thread runs to its end. */
  void cancel(NodeId from, Cancel cancel) {
    queue.stream()
        .filter(waiting -> waiting.isCancelledBy(from, cancel))
        .findFirst()
        .ifPresent(cancelled -> {
          queue.remove(cancelled);
          cancelled.cancel();
        });
  }

  /** Runs an action once no thread is busy, which may be now. */
  void whenIdle(Runnable action) {
    whenIdle = action;
    if (busy == 0) {
      action.run();
    }
  }

  /** Starts to send the mean number of busy threads to the autoscaler. */
  void reportUsageEvery(Duration period) {
    PeriodicTimer.start(context, "thread usage", period, this::reportUsage);
  }

  private void reportUsage() {
    addBusy(0);
    double mean = busyNanos / (double) Math.max(1, changedNanos - reportedNanos);
    context.send(
        ControlPlaneNodeIds.CONTROLLER_MANAGER,
        new PodUsage(context.self(), PodMetric.BUSY_THREADS, mean));
    busyNanos = 0;
    reportedNanos = changedNanos;
  }

  private void addBusy(int change) {
    long now = context.nanoTime();
    busyNanos += (double) busy * (double) (now - changedNanos);
    changedNanos = now;
    busy += change;
  }

  /** Returns how long the oldest request in the queue has waited; zero if there is none. */
  Duration longestWait() {
    return Duration.ofNanos(
        queue.isEmpty() ? 0 : context.nanoTime() - queue.getFirst().queuedNanos);
  }

  int busy() {
    return busy;
  }

  int queued() {
    return queue.size();
  }
}
