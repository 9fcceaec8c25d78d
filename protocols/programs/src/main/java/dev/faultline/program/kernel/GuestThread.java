package dev.faultline.program.kernel;

import dev.faultline.program.bridge.JdkInternals;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A thread of a guest, as the scheduler sees it. It is the executor of its own virtual thread. */
public final class GuestThread implements Executor {

  // The states of java.lang.VirtualThread.
  private static final int PARKED = 4;
  private static final int BLOCKED = 13;
  private static final int WAIT = 16;
  private static final int TIMED_WAIT = 18;
  private static final int TERMINATED = 99;

  final Thread virtual;

  /** The thread whose class initialization this one waits for. */
  @Nullable GuestThread awaited;

  boolean isMonitorWaiter;

  private final GuestThreadScheduler scheduler;
  private final int number;
  private @Nullable Runnable continuation;
  private boolean isQueued;
  private boolean isSuspended;
  private boolean isFinished;

  GuestThread(
      GuestThreadScheduler scheduler, @Nullable String name, int characteristics, Runnable task) {
    this.scheduler = scheduler;
    this.number = scheduler.nextNumber();
    this.virtual = JdkInternals.newVirtualThread(this, name, characteristics, task);
  }

  /**
   * Returns the thread behind a facade or a virtual thread; null for a facade that has not started.
   */
  public static @Nullable GuestThread of(Thread thread) {
    Thread virtual = thread.isVirtual() ? thread : JdkInternals.backing(thread);
    return virtual != null && JdkInternals.scheduler(virtual) instanceof GuestThread found
        ? found
        : null;
  }

  public static GuestThread current() {
    return Objects.requireNonNull(
        of(Thread.currentThread()), "the carrier thread of a simulated thread must not block");
  }

  /** Returns the object by which the guest knows this thread. */
  public Thread visible() {
    return Objects.requireNonNullElse(JdkInternals.facade(virtual), virtual);
  }

  @Override
  public void execute(Runnable next) {
    if (continuation == null) {
      scheduler.started(this);
    }
    continuation = next;
    if (!isSuspended) {
      enqueue();
    }
  }

  private void enqueue() {
    if (!isQueued) {
      isQueued = true;
      scheduler.ready(this);
    }
  }

  /** Runs the thread until it blocks, yields or ends. */
  void run() {
    isQueued = false;
    Objects.requireNonNull(continuation).run();
  }

  /**
   * Blocks until {@link #resume}, as in a system call: unlike parking, it ignores interrupts and
   * leaves the permit alone. Returns false at once if the thread is pinned.
   */
  @SuppressWarnings("ThreadPriorityCheck") // Yielding is how a virtual thread leaves its carrier.
  boolean suspend() {
    isSuspended = true;
    try {
      Thread.yield();
      return !isSuspended;
    } finally {
      isSuspended = false;
    }
  }

  /** Runs a suspended thread at once, as if it had never left its carrier. */
  void runOn() {
    isSuspended = false;
    run();
  }

  void resume() {
    if (isSuspended) {
      isSuspended = false;
      enqueue();
    }
  }

  /** Wakes the thread wherever it waits, except for a monitor. */
  void wakeToUnwind() { // Interrupting a channel would close it, which may block.
    JdkInternals.nioBlocker(virtual, null);
    virtual.interrupt();
    resume();
  }

  /** Identity hash codes are all the same in a worker. */
  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other;
  }

  void finish() {
    isFinished = true;
  }

  /**
   * Returns whether its task has ended; the virtual thread may still have to notify those who join
   * it.
   */
  public boolean isFinished() {
    return isFinished;
  }

  boolean isTerminated() {
    return JdkInternals.state(virtual) == TERMINATED;
  }

  boolean isBlocked() {
    return JdkInternals.state(virtual) == BLOCKED;
  }

  boolean needsMonitor() {
    int state = JdkInternals.state(virtual);
    return state == BLOCKED || state == WAIT || state == TIMED_WAIT;
  }

  /** Returns whether an interrupt, which may still come, would end its wait for a lock. */
  boolean isInterruptible() {
    return Stream.of(virtual.getStackTrace())
        .anyMatch(frame ->
            frame.getModuleName() != null && frame.getMethodName().equals("lockInterruptibly"));
  }

  /** Returns the lock for which the thread waits without a timeout. */
  @Nullable AbstractOwnableSynchronizer awaitedLock() {
    return JdkInternals.state(virtual) == PARKED
            && LockSupport.getBlocker(virtual) instanceof AbstractOwnableSynchronizer lock
            && JdkInternals.owner(lock) != null
        ? lock
        : null;
  }
}
