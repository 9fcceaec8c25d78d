package dev.faultline.protocols.balancer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.Alarms;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the deadlines of all attempts with one timer, which moves on when it fires early. They
 * come almost in order, so a linked list keeps them sorted in constant time.
 */
final class Deadlines {
  private static final int LONGEST_SEARCH = 32;

  private final Context<?> context;
  private final Consumer<Attempt> expired;
  private final Timer timer;

  /** Those that came far out of order, such as retries with little time left. */
  private final Alarms<Attempt> stragglers;

  private long firesNanos;
  private @Nullable Attempt first;
  private @Nullable Attempt last;

  /**
   * @param expired hears of an attempt that was not removed in time, and is now
   */
  Deadlines(Context<?> context, Consumer<Attempt> expired) {
    this.context = context;
    this.expired = expired;
    this.timer = context.timer("deadline", this::expire);
    this.stragglers = new Alarms<>(context, "early deadline", expired);
  }

  void add(Attempt attempt) {
    Attempt sooner = last;
    for (int steps = 0; sooner != null && sooner.deadlineNanos > attempt.deadlineNanos; steps++) {
      if (steps == LONGEST_SEARCH) {
        stragglers.set(attempt, Duration.ofNanos(attempt.deadlineNanos - context.nanoTime()));
        return;
      }
      sooner = sooner.sooner;
    }
    link(attempt, sooner == null ? first : sooner.later);
    link(sooner, attempt);
    attempt.isListed = true;
    if (!timer.isRunning() || attempt.deadlineNanos < firesNanos) {
      await(attempt);
    }
  }

  void remove(Attempt attempt) {
    if (!attempt.isListed) {
      stragglers.cancel(attempt);
      return;
    }
    link(attempt.sooner, attempt.later);
    attempt.sooner = null;
    attempt.later = null;
  }

  private void link(@Nullable Attempt sooner, @Nullable Attempt later) {
    if (sooner == null) {
      first = later;
    } else {
      sooner.later = later;
    }
    if (later == null) {
      last = sooner;
    } else {
      later.sooner = sooner;
    }
  }

  private void expire() {
    while (first != null && first.deadlineNanos <= context.nanoTime()) {
      Attempt late = first;
      remove(late);
      expired.accept(late);
    }
    if (first != null) {
      await(first);
    }
  }

  private void await(Attempt attempt) {
    firesNanos = attempt.deadlineNanos;
    timer.restart(Math.max(0, firesNanos - context.nanoTime()));
  }
}
