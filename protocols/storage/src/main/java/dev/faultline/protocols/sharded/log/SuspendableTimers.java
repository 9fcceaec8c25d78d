package dev.faultline.protocols.sharded.log;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import java.util.ArrayList;
import java.util.List;

/** Timers that stop together. On resuming, each starts over with its last delay. */
final class SuspendableTimers {
  private final Context<?> context;
  private final List<Suspendable> timers = new ArrayList<>();
  private boolean suspended;

  SuspendableTimers(Context<?> context) {
    this.context = context;
  }

  Timer create(String name, Runnable action) {
    Suspendable timer = new Suspendable(name, action);
    timers.add(timer);
    return timer;
  }

  boolean areSuspended() {
    return suspended;
  }

  void setSuspended(boolean value) {
    if (suspended != value) {
      suspended = value;
      for (Suspendable timer : timers) {
        if (timer.running) {
          timer.schedule();
        }
      }
    }
  }

  private final class Suspendable implements Timer {
    private final Timer timer;
    private boolean running;
    private long delayNanos;

    Suspendable(String name, Runnable action) {
      timer =
          context.timer(
              name,
              () -> {
                running = false;
                action.run();
              });
    }

    @Override
    public void restart(long nanos) {
      running = true;
      delayNanos = nanos;
      schedule();
    }

    @Override
    public void cancel() {
      running = false;
      schedule();
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    private void schedule() {
      if (running && !suspended) {
        timer.restart(delayNanos);
      } else {
        timer.cancel();
      }
    }
  }
}
