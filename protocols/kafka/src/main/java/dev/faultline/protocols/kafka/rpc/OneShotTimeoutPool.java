package dev.faultline.protocols.kafka.rpc;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** One-shot timeouts for short-lived operations, on timers that are reused. */
public final class OneShotTimeoutPool {
  private final Context<?> context;
  private final String name;
  private final Deque<Handle> idle = new ArrayDeque<>();

  /** A timeout that has been started. It must not be used after it fired or was cancelled. */
  public final class Handle {
    private final Timer timer = context.timer(name, this::fire);
    private Runnable action = () -> {};

    private void fire() {
      idle.push(this);
      action.run();
    }

    public void cancel() {
      timer.cancel();
      idle.push(this);
    }
  }

  public OneShotTimeoutPool(Context<?> context, String name) {
    this.context = context;
    this.name = name;
  }

  public Handle start(Duration delay, Runnable action) {
    Handle handle = idle.isEmpty() ? new Handle() : idle.pop();
    handle.action = action;
    handle.timer.restart(delay);
    return handle;
  }
}
