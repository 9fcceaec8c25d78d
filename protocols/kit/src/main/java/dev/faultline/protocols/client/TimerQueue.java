package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.StaleAwareTimer;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A timer queue: one deadline for each key, multiplexed on a single timer.
 *
 * @param <K> the keys, with {@code equals} and {@code hashCode}
 */
public final class TimerQueue<K> {
  private final Context<?> context;
  private final Consumer<K> action;
  private final Timer timer;

  /** The clock reading at construction; deadlines are relative to it. */
  private final long start;

  private final SortedMap<Deadline, K> order = new TreeMap<>();

  /** The deadline of each key; never iterated. */
  private final Map<K, Deadline> deadlines = new HashMap<>();

  private long count;

  /** When a timer fires. Timers with equal times fire in the order in which they were set. */
  private record Deadline(long time, long number) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(number, other.number);
    }
  }

  /**
   * @param name the timer's name in traces
   * @param action receives each key whose deadline has passed
   */
  public TimerQueue(Context<?> context, String name, Consumer<K> action) {
    this.context = context;
    this.action = action;
    this.timer = context.timer(name, this::fire);
    this.start = context.nanoTime();
  }

  private long now() {
    return context.nanoTime() - start;
  }

  /** Sets the deadline for a key, replacing an earlier one. */
  public void set(K key, Duration after) {
    Deadline deadline = new Deadline(now() + after.toNanos(), count++);
    Deadline before = deadlines.put(key, deadline);
    if (before != null) {
      order.remove(before);
    }
    order.put(deadline, key);
    if (order.firstKey().number() == deadline.number()) {
      timer.restart(after.toNanos());
    }
  }

  public boolean isSet(K key) {
    return deadlines.containsKey(key);
  }

  public void cancel(K key) {
    Deadline deadline = deadlines.remove(key);
    if (deadline != null) {
      order.remove(deadline);
      StaleAwareTimer.setStale(timer, order.isEmpty());
    }
  }

  private void fire() {
    while (!order.isEmpty() && order.firstKey().time() <= now()) {
      K key = order.remove(order.firstKey());
      deadlines.remove(key);
      action.accept(key);
    }
    if (!order.isEmpty()) {
      timer.restart(Math.max(0, order.firstKey().time() - now()));
    }
  }
}
