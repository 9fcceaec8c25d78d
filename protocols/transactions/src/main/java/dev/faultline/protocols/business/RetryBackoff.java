package dev.faultline.protocols.business;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Retries steps whose attempt is known to have failed, with exponential backoff.
 *
 * @param <K> the steps, with {@code equals} and {@code hashCode}
 */
public final class RetryBackoff<K> {
  private final Context<?> context;
  private final DurationRange range;
  private final Consumer<K> retry;

  /** The latest backoff of each step in nanoseconds; never iterated. */
  private final Map<K, Long> backoffs = new HashMap<>();

  /** Null until an attempt fails. */
  private @Nullable TimerQueue<K> timers;

  /**
   * @param range the first and the longest backoff
   */
  public RetryBackoff(Context<?> context, DurationRange range, Consumer<K> retry) {
    this.context = context;
    this.range = range;
    this.retry = retry;
  }

  /** Schedules the retry of a failed attempt. */
  public void failed(K step) {
    failed(step, Duration.ZERO);
  }

  /** Like {@link #failed(Object)}, but waits at least this long. */
  public void failed(K step, Duration least) {
    if (timers == null) {
      timers = new TimerQueue<>(context, "backoff", retry);
    }
    long nanos =
        backoffs.merge(
            step,
            range.min().toNanos(),
            (last, first) -> Math.min(2 * last, range.max().toNanos()));
    timers.set(step, Duration.ofNanos(Math.max(nanos, least.toNanos())));
  }

  public boolean isWaiting(K step) {
    return timers != null && timers.isSet(step);
  }

  /** Forgets a step that needs no further attempt. */
  public void forget(K step) {
    if (timers != null) {
      backoffs.remove(step);
      timers.cancel(step);
    }
  }
}
