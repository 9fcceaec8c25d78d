package dev.faultline.program.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The threads that wait in a system call for some state to change. */
public final class WaitQueue {

  public static final long FOREVER = -1;

  private final SimulatedKernel kernel;
  private final List<GuestThread> waiters = new ArrayList<>();

  public WaitQueue(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  /** Blocks until the condition holds, and returns false if the timeout passes first. */
  public boolean await(BooleanSupplier condition, long timeoutNanos) {
    ProcessTimers timers = kernel.timers();
    long begin = timers.nanoTime();
    while (!condition.getAsBoolean()) {
      long left = timeoutNanos - (timers.nanoTime() - begin);
      if (timeoutNanos >= 0 && left <= 0) {
        return false;
      }
      GuestThread thread = GuestThread.current();
      ProcessTimers.Timeout timeout =
          timeoutNanos < 0 ? null : timers.schedule(left, thread::resume);
      waiters.add(thread);
      boolean resumed = thread.suspend();
      waiters.remove(thread);
      if (timeout != null) {
        timeout.cancel(false);
      }
      if (!resumed) {
        kernel.failPinned();
      }
      kernel.requireAlive();
    }
    return true;
  }

  /** Blocks until another thread makes the condition hold; deadlock detection follows this edge. */
  public void await(BooleanSupplier condition, GuestThread other) {
    GuestThread thread = GuestThread.current();
    thread.awaited = other;
    await(condition, FOREVER);
    thread.awaited = null;
  }

  public void wakeAll() {
    waiters.forEach(GuestThread::resume);
  }
}
