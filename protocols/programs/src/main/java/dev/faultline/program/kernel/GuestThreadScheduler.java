package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.wire.FailureKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the threads of a process one at a time, in an order that the seed decides. */
public final class GuestThreadScheduler {

  /**
   * Code takes no time, so threads that never block would stop the clock. After this many switch
   * points in one event, {@link #BUSY_NANOS} pass.
   */
  private static final int SWITCH_POINTS_PER_EVENT = 20_000;

  private static final long BUSY_NANOS = 1_000_000;

  /** What a thread switch counts as. */
  private static final int SWITCH_POINTS_PER_SWITCH = 10;

  /** The loop iterations without a switch after which a thread counts as hung. */
  public static final int MAX_ITERATIONS = 1_000_000_000;

  private static final int MAX_THREADS = 100_000;
  private static final int NO_INHERITED_THREAD_LOCALS = 1 << 2;

  private final SimulatedKernel kernel;
  private final DeadlockDetector deadlocks;
  private final double meanSwitchPoints;
  private final Set<GuestThread> threads = new LinkedHashSet<>();
  private final List<GuestThread> ready = new ArrayList<>();
  private final List<GuestThread> monitorWaiters = new ArrayList<>();
  private SplittableRandom random = new SplittableRandom(0);
  private int created;
  private int nonDaemons;
  private int work;
  private int granted;
  private boolean expectsPinning;
  private boolean isHalted;

  /** The thread that has called {@link #interruptEvent}, and whose turn is not over. */
  private @Nullable GuestThread interrupter;

  /** A halted thread that no other may overtake. */
  private @Nullable GuestThread firstAfterHalt;

  private Runnable onLastNonDaemon = () -> {};

  GuestThreadScheduler(SimulatedKernel kernel) {
    this.kernel = kernel;
    this.meanSwitchPoints = -1 / StrictMath.log1p(-kernel.spec().preemption());
    this.deadlocks = new DeadlockDetector(kernel, threads);
  }

  /** Sets what happens when only daemon threads are left. */
  public void onLastNonDaemon(Runnable action) {
    onLastNonDaemon = action;
  }

  public Thread newVirtualThread(@Nullable String name, int characteristics, Runnable task) {
    return new GuestThread(this, name, characteristics, () -> runTask(task)).virtual;
  }

  /** Starts a guest's platform thread on a virtual thread. */
  public void start(Thread facade) {
    Thread virtual =
        RealMachineAccess.call(
            () -> newVirtualThread(facade.getName(), NO_INHERITED_THREAD_LOCALS, facade));
    JdkInternals.guestId(virtual, JdkInternals.guestId(facade));
    JdkInternals.facade(virtual, facade);
    JdkInternals.backing(facade, virtual);
    if (JdkInternals.isInterrupted(facade)) {
      virtual.interrupt();
    }
    nonDaemons += facade.isDaemon() ? 0 : 1;
    virtual.start();
  }

  private void runTask(Runnable task) {
    GuestThread thread = GuestThread.current();
    Thread visible = thread.visible();
    try {
      kernel.requireAlive();
      task.run();
    } catch (Throwable thrown) {
      uncaught(visible, thrown);
    }
    if (kernel.isAlive() && !visible.isVirtual()) {
      synchronized (visible) {
        thread.finish();
        visible.notifyAll();
      }
      if (!visible.isDaemon() && --nonDaemons == 0) {
        onLastNonDaemon.run();
      }
    }
  }

  /** Passes an exception to the thread's handler; an error ends the run instead. */
  public void uncaught(Thread thread, Throwable thrown) {
    try {
      kernel.requireAlive();
      if (thrown instanceof Error) {
        kernel.fail(thread, thrown);
      } else {
        JdkInternals.dispatchUncaught(thread, thrown);
      }
    } catch (Throwable ignored) { // The JVM also ignores what an uncaught exception handler throws.
    }
  }

  int nextNumber() {
    return ++created;
  }

  void started(GuestThread thread) {
    threads.add(thread);
    if (threads.size() > MAX_THREADS) {
      kernel.fail(
          FailureKind.UNSUPPORTED,
          "has more than " + MAX_THREADS + " threads",
          GuestStackTraceFormatter.current());
    }
  }

  void ready(GuestThread thread) {
    ready.add(thread);
  }

  public Stream<Thread> threads() {
    return threads.stream().map(GuestThread::visible);
  }

  /** Runs threads until all are blocked or the event's share of work is done. */
  public void run(long seed) {
    random = new SplittableRandom(seed);
    work = 0;
    handOverMonitors();
    runReadyThreads();
  }

  private void runReadyThreads() {
    while (kernel.isAlive()
        && !isHalted
        && !isInterrupted()
        && !ready.isEmpty()
        && work < SWITCH_POINTS_PER_EVENT) {
      int index =
          firstAfterHalt == null ? random.nextInt(ready.size()) : ready.indexOf(firstAfterHalt);
      firstAfterHalt = null;
      Collections.swap(ready, index, ready.size() - 1);
      GuestThread next = ready.removeLast();
      grantSwitchPoints();
      InstrumentationHooks.iterationsLeft = MAX_ITERATIONS;
      beginStep(next);
      endTurn(next);
    }
  }

  private void endTurn(GuestThread thread) {
    if (!isInterrupted()) {
      endStep(thread);
      work += granted - InstrumentationHooks.switchPointsLeft + SWITCH_POINTS_PER_SWITCH;
      deadlocks.switchedFrom(thread);
    }
  }

  /**
   * Returns from {@link #run} in the middle of the calling thread's turn, which {@link
   * #continueEvent} or {@link #halt} must follow. Does nothing if the thread is pinned.
   */
  void interruptEvent() {
    GuestThread thread = GuestThread.current();
    interrupter = thread;
    if (!thread.suspend()) {
      interrupter = null;
    }
  }

  boolean isInterrupted() {
    return interrupter != null;
  }

  /** Goes on exactly as if the event had not been interrupted. */
  void continueEvent() {
    GuestThread thread = takeInterrupter();
    thread.runOn();
    endTurn(thread);
    runReadyThreads();
  }

  /**
   * Ends the event, and runs no thread until {@link #endHalt}; returns the suspended thread.
   *
   * @param mayStall if not, the thread must be resumed when the halt ends, and then runs first
   */
  GuestThread halt(boolean mayStall) {
    GuestThread thread = takeInterrupter();
    firstAfterHalt = mayStall ? null : thread;
    isHalted = true;
    endTurn(thread);
    return thread;
  }

  void endHalt() {
    isHalted = false;
  }

  private GuestThread takeInterrupter() {
    GuestThread thread = Objects.requireNonNull(interrupter);
    interrupter = null;
    return thread;
  }

  /** Returns the time at which the process next has something to do. */
  public long nextWake() {
    ProcessTimers timers = kernel.timers();
    return ready.isEmpty() || isHalted
        ? timers.next()
        : Math.min(timers.next(), timers.nanoTime() + BUSY_NANOS);
  }

  /**
   * Draws the number of switch points before the next preemption, which is geometrically
   * distributed.
   */
  private void grantSwitchPoints() {
    granted = (int) Math.min(SWITCH_POINTS_PER_EVENT, random.nextExponential() * meanSwitchPoints);
    InstrumentationHooks.switchPointsLeft = granted;
  }

  private void beginStep(GuestThread thread) {
    if (thread.isMonitorWaiter) {
      monitorWaiters.remove(thread);
    }
    thread.run();
  }

  private void endStep(GuestThread thread) {
    thread.isMonitorWaiter = thread.needsMonitor();
    if (thread.isMonitorWaiter) {
      monitorWaiters.add(thread);
    } else if (thread.isTerminated()) {
      threads.remove(thread);
    }
    handOverMonitors();
  }

  /**
   * Does the work of the JVM's unblocker thread. Taking its list would block if that were empty.
   */
  private void handOverMonitors() {
    for (int i = 0; i < monitorWaiters.size(); i++) {
      if (JdkInternals.isOnUnblockList(monitorWaiters.get(i).virtual)) {
        for (Thread thread = JdkInternals.takeUnblockList(); thread != null; ) {
          Thread next = JdkInternals.nextToUnblock(thread);
          JdkInternals.nextToUnblock(thread, null);
          JdkInternals.isOnUnblockList(thread, false);
          JdkInternals.unblock(thread);
          thread = next;
        }
      }
    }
  }

  /** Notes that the JVM will initialize classes of the guest, which pins their threads. */
  public void expectPinning() {
    expectsPinning = true;
  }

  /**
   * A pinned thread cannot wait for a monitor, so an owner is preempted or stalled only if it seems
   * to spin.
   */
  boolean mustKeepRunning(GuestThread thread) {
    return expectsPinning
        && work < 10 * SWITCH_POINTS_PER_EVENT
        && RealMachineAccess.call(
            () -> JdkInternals.monitors(JdkInternals.snapshot(thread.virtual)).length > 0);
  }

  /** Lets other threads run. A pinned thread continues instead. */
  @SuppressWarnings("ThreadPriorityCheck") // Yielding is how a virtual thread leaves its carrier.
  public void preempt() {
    kernel.requireAlive();
    work += granted + 1;
    InstrumentationHooks.iterationsLeft = MAX_ITERATIONS;
    grantSwitchPoints();
    long maxDelay = kernel.spec().preemptionDelayNanos();
    GuestThread thread = GuestThread.of(Thread.currentThread());
    if (thread == null
        || (maxDelay == 0 && ready.isEmpty() && work < SWITCH_POINTS_PER_EVENT)
        || mustKeepRunning(thread)) {
      return;
    }
    if (maxDelay > 0) {
      ProcessTimers.Timeout timeout =
          kernel.timers().schedule(random.nextLong(maxDelay) + 1, thread::resume);
      thread.suspend();
      timeout.cancel(false);
    } else {
      Thread.yield();
    }
    kernel.requireAlive();
  }

  /**
   * Unwinds the threads of a dead process, because the JVM would keep those that wait for a
   * monitor, and the monitors that they hold. Returns false if some remain, as in a deadlock.
   */
  public boolean unwind() {
    List.copyOf(threads).forEach(GuestThread::wakeToUnwind);
    handOverMonitors();
    for (int steps = 100 * threads.size(); steps > 0 && !ready.isEmpty(); steps--) {
      InstrumentationHooks.switchPointsLeft = -1;
      InstrumentationHooks.iterationsLeft = -1;
      GuestThread next = ready.removeLast();
      beginStep(next);
      endStep(next);
    }
    return threads.isEmpty();
  }
}
