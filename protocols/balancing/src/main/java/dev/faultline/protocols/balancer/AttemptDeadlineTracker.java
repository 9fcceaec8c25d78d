package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the deadlines of all attempts with a single timer. Deadlines are added almost in order, so
 * inserting into a sorted linked list takes constant time.
 */
final class AttemptDeadlineTracker {
  private static final int MAX_SEARCH_STEPS = 32;

  private final Context<?> context;
  private final Consumer<RequestAttempt> expired;
  private final Timer timer;

  /** Holds deadlines that belong far from the list's end, such as those of late retries. */
  private final TimerQueue<RequestAttempt> outOfOrder;

  /** When the timer fires; {@link Long#MAX_VALUE} while it is not running. */
  private long firesNanos = Long.MAX_VALUE;

  private @Nullable RequestAttempt first;
  private @Nullable RequestAttempt last;

  AttemptDeadlineTracker(Context<?> context, Consumer<RequestAttempt> expired) {
    this.context = context;
    this.expired = expired;
    this.timer = context.timer("deadline", this::expire);
    this.outOfOrder = new TimerQueue<>(context, "early deadline", expired);
  }

  void add(RequestAttempt attempt) {
    RequestAttempt previous = last;
    for (int i = 0; previous != null && previous.deadlineNanos > attempt.deadlineNanos; i++) {
      if (i == MAX_SEARCH_STEPS) {
        outOfOrder.set(attempt, Duration.ofNanos(attempt.deadlineNanos - context.nanoTime()));
        return;
      }
      previous = previous.previous;
    }
    link(attempt, previous == null ? first : previous.next);
    link(previous, attempt);
    attempt.isListed = true;
    if (attempt.deadlineNanos < firesNanos) {
      armTimer(attempt);
    }
  }

  void remove(RequestAttempt attempt) {
    if (!attempt.isListed) {
      outOfOrder.cancel(attempt);
      return;
    }
    link(attempt.previous, attempt.next);
    attempt.previous = null;
    attempt.next = null;
  }

  private void link(@Nullable RequestAttempt previous, @Nullable RequestAttempt next) {
    if (previous == null) {
      first = next;
    } else {
      previous.next = next;
    }
    if (next == null) {
      last = previous;
    } else {
      next.previous = previous;
    }
  }

  private void expire() {
    firesNanos = Long.MAX_VALUE;
    while (first != null && first.deadlineNanos <= context.nanoTime()) {
      RequestAttempt late = first;
      remove(late);
      expired.accept(late);
    }
    if (first != null) {
      armTimer(first);
    }
  }

  private void armTimer(RequestAttempt attempt) {
    firesNanos = attempt.deadlineNanos;
    timer.restart(Math.max(0, firesNanos - context.nanoTime()));
  }
}
