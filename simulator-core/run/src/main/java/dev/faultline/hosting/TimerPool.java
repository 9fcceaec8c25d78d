package dev.faultline.hosting;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.ClassValues;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A pool of reusable timers, needed because an incarnation retains every timer it creates. */
final class TimerPool {
  private static final ClassValue<String> NAMES =
      ClassValues.of(task -> {
        String type = task.getName().replaceFirst("\\$[$0-9].*", "").replaceFirst("[0-9]+$", "");
        return type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
      });

  private final Context<?> context;

  /** The unused timers by name; never iterated. */
  private final Map<String, Deque<PooledTimer>> idle = new HashMap<>();

  TimerPool(Context<?> context) {
    this.context = context;
  }

  /** Starts a timer, shown in traces as {@code name}, that runs the action whenever it fires. */
  PooledTimer set(String name, long delayNanos, Runnable action) {
    Deque<PooledTimer> free = idle.computeIfAbsent(name, none -> new ArrayDeque<>());
    PooledTimer pooled = free.isEmpty() ? new PooledTimer(name, free) : free.remove();
    pooled.action = action;
    pooled.restart(delayNanos);
    return pooled;
  }

  /**
   * Returns a task's name in traces: its class, or the enclosing class of a lambda. Trailing digits
   * are removed, because those of a proxy class differ between JVMs.
   */
  static String name(Object task) {
    return NAMES.get(task.getClass());
  }

  final class PooledTimer {
    private final Deque<PooledTimer> free;
    private final Timer timer;
    private @Nullable Runnable action;

    private PooledTimer(String name, Deque<PooledTimer> free) {
      this.free = free;
      this.timer = context.timer(name, this::fire);
    }

    private void fire() {
      if (action != null) {
        action.run();
      }
    }

    void restart(long delayNanos) {
      timer.restart(delayNanos);
    }

    /** Cancels the timer and returns it to the pool. */
    void release() {
      timer.cancel();
      action = null;
      free.add(this);
    }
  }
}
