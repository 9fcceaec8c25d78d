package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Retries many requests with exponential backoff, each until it gets a response.
 *
 * <p>Retries draw on a retry budget that responses refill. Otherwise retries would keep a server
 * that has fallen behind overloaded forever, even after the original cause is gone.
 *
 * @param <K> the keys of requests, with {@code equals} and {@code hashCode}
 */
public final class RequestRetrier<K> {
  /**
   * How many retries each response adds to the retry budget. It exceeds one, so that all requests
   * to a recovered server are soon retried.
   */
  private static final int RETRIES_PER_RESPONSE = 2;

  private final Context<?> context;
  private final DurationRange backoffRange;
  private final Consumer<K> ask;
  private final TimerQueue<K> timers;

  /** Allows one retry at growing intervals while the retry budget is empty. */
  private final Timer freeRetryTimer;

  /** The next backoff of each open request in nanoseconds; never iterated. */
  private final Map<K, Long> backoffs = new HashMap<>();

  /** The requests whose retry is overdue and waits for budget. */
  private final SequencedSet<K> waiting = new LinkedHashSet<>();

  private int budget;

  /** The nanoseconds after the last retry at which the next one is allowed without budget. */
  private long freeRetryInterval;

  private long lastRetry;

  /**
   * @param name the name of the timers in traces
   * @param backoffRange the first and the longest backoff; it doubles with each retry
   * @param ask sends one attempt
   */
  public RequestRetrier(
      Context<?> context, String name, DurationRange backoffRange, Consumer<K> ask) {
    this.context = context;
    this.backoffRange = backoffRange;
    this.ask = ask;
    this.timers = new TimerQueue<>(context, name, this::queueRetry);
    this.freeRetryTimer = context.timer(name + " allowance", this::sendQueuedRetries);
    this.freeRetryInterval = backoffRange.min().toNanos();
    this.lastRetry = context.nanoTime();
  }

  /** Sends the first attempt of a request and schedules its retry. */
  public void ask(K key) {
    sendAttempt(key, backoffRange.min().toNanos());
  }

  private void sendAttempt(K key, long backoff) {
    backoffs.put(key, doubled(backoff));
    timers.set(key, Duration.ofNanos(backoff));
    ask.accept(key);
  }

  private void queueRetry(K key) {
    waiting.add(key);
    sendQueuedRetries();
  }

  private long doubled(long backoff) {
    return Math.min(2 * backoff, backoffRange.max().toNanos());
  }

  private void sendQueuedRetries() {
    while (!waiting.isEmpty() && (budget > 0 || sinceLastRetry() >= freeRetryInterval)) {
      if (budget > 0) {
        budget--;
      } else {
        freeRetryInterval = doubled(freeRetryInterval);
      }
      lastRetry = context.nanoTime();
      K key = waiting.removeFirst();
      sendAttempt(key, backoffs.getOrDefault(key, 0L));
    }
    if (!waiting.isEmpty() && !freeRetryTimer.isRunning()) {
      freeRetryTimer.restart(freeRetryInterval - sinceLastRetry());
    }
  }

  private long sinceLastRetry() {
    return context.nanoTime() - lastRetry;
  }

  /** Completes a request that got its response, which refills the budget. */
  public void stop(K key) {
    if (isAsking(key)) {
      giveUp(key);
      freeRetryInterval = backoffRange.min().toNanos();
      budget = Math.min(budget + RETRIES_PER_RESPONSE, backoffs.size() + 1);
      sendQueuedRetries();
    }
  }

  /** Abandons a request without refilling the budget. */
  public void giveUp(K key) {
    backoffs.remove(key);
    timers.cancel(key);
    if (!waiting.isEmpty()) {
      waiting.remove(key);
    }
  }

  public boolean isAsking(K key) {
    return backoffs.containsKey(key);
  }

  public int size() {
    return backoffs.size();
  }
}
