package dev.faultline.protocols.client;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One alarm for each of many things, on one timer.
 *
 * @param <K> the things, with {@code equals} and {@code hashCode}
 */
public final class Alarms<K> {
  private final Context<?> context;
  private final Consumer<K> action;
  private final Timer timer;

  /** Times count from here. */
  private final long start;

  private final SortedMap<Due, K> order = new TreeMap<>();

  /** Looked up only. */
  private final Map<K, Due> dues = new HashMap<>();

  private long count;

  /** When an alarm goes off; of several at once, the one that was set first comes first. */
  private record Due(long time, long number) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(number, other.number);
    }
  }

  /**
   * @param name what the timer is for, shown in traces
   * @param action gets each thing whose time has come
   */
  public Alarms(Context<?> context, String name, Consumer<K> action) {
    this.context = context;
    this.action = action;
    this.timer = context.timer(name, this::fire);
    this.start = context.nanoTime();
  }

  private long now() {
    return context.nanoTime() - start;
  }

  /** Sets the alarm of a thing, in place of an earlier one. */
  public void set(K thing, Duration after) {
    Due due = new Due(now() + after.toNanos(), count++);
    Due before = dues.put(thing, due);
    if (before != null) {
      order.remove(before);
    }
    order.put(due, thing);
    if (order.firstKey().number() == due.number()) {
      timer.restart(after.toNanos());
    }
  }

  /** Will there be one? */
  public boolean isSet(K thing) {
    return dues.containsKey(thing);
  }

  /** There is no alarm for it any more. */
  public void cancel(K thing) {
    Due due = dues.remove(thing);
    if (due != null) {
      order.remove(due);
    }
  }

  private void fire() {
    while (!order.isEmpty() && order.firstKey().time() <= now()) {
      K thing = order.remove(order.firstKey());
      dues.remove(thing);
      action.accept(thing);
    }
    if (!order.isEmpty()) {
      timer.restart(Math.max(0, order.firstKey().time() - now()));
    }
  }
}
