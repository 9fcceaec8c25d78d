package dev.faultline.hosting;

import dev.faultline.node.Context;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An executor that runs tasks inside the handlers of one node, on the simulation thread. After a
 * shutdown it behaves like {@link java.util.concurrent.ScheduledThreadPoolExecutor}: delayed tasks
 * still run, but periodic ones do not.
 */
final class SimulatedExecutor extends AbstractExecutorService implements ScheduledExecutorService {
  private final Context<?> context;
  private final TimerPool timers;

  /** The immediate tasks that wait for the current one to finish, in order. */
  private final Deque<Runnable> next = new ArrayDeque<>();

  private @Nullable Runnable currentTask;

  /** The scheduled tasks that are not done, in the order in which they were scheduled. */
  private final SequencedMap<SimulatedTask<?>, TimerPool.PooledTimer> waiting =
      new LinkedHashMap<>();

  private boolean shutDown;

  SimulatedExecutor(Context<?> context) {
    this.context = context;
    this.timers = new TimerPool(context);
  }

  long now() {
    return context.nanoTime();
  }

  // Immediate tasks.

  @Override
  public void execute(Runnable task) {
    requireRunning();
    next.add(task);
    context.defer(this::runNext);
  }

  /** Runs the next task, unless {@link #shutdownNow} has removed it. */
  private void runNext() {
    Runnable task = next.poll();
    if (task != null) {
      run(task);
    }
  }

  private void run(Runnable task) {
    currentTask = task;
    task.run();
    currentTask = null;
  }

  @Override
  protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T result) {
    return newTaskFor(Executors.callable(task, result));
  }

  @Override
  protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Callable<T> task) {
    return new SimulatedTask<>(this, task, now(), 0);
  }

  /** Always throws, because this method can only block. */
  @Override
  public <T extends @Nullable Object> T invokeAny(Collection<? extends Callable<T>> tasks) {
    throw BlockingCallGuard.blockingError();
  }

  @Override
  public <T extends @Nullable Object> T invokeAny(
      Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit) {
    throw BlockingCallGuard.blockingError();
  }

  // Scheduled tasks.

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(task, Executors.callable(task), unit.toNanos(delay), 0);
  }

  @Override
  public <T extends @Nullable Object> ScheduledFuture<T> schedule(
      Callable<T> task, long delay, TimeUnit unit) {
    return schedule(task, task, unit.toNanos(delay), 0);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    return schedule(task, Executors.callable(task), unit.toNanos(delay), periodNanos(period, unit));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long pause, TimeUnit unit) {
    return schedule(task, Executors.callable(task), unit.toNanos(delay), -periodNanos(pause, unit));
  }

  private static long periodNanos(long period, TimeUnit unit) {
    if (period <= 0) {
      throw new IllegalArgumentException("the period of a task must be above 0, got " + period);
    }
    return unit.toNanos(period);
  }

  /** Schedules a task on a node timer that is named after the class of {@code origin}. */
  private <T extends @Nullable Object> ScheduledFuture<T> schedule(
      Object origin, Callable<T> task, long delay, long period) {
    requireRunning();
    long wait = Math.max(0, delay);
    SimulatedTask<T> scheduled = new SimulatedTask<>(this, task, now() + wait, period);
    waiting.put(scheduled, timers.set(TimerPool.name(origin), wait, () -> run(scheduled)));
    return scheduled;
  }

  /** Schedules the next run of a periodic task. */
  void repeat(SimulatedTask<?> task) {
    TimerPool.PooledTimer timer = waiting.get(task);
    if (timer != null) {
      timer.restart(Math.max(0, task.getDelay(TimeUnit.NANOSECONDS)));
    }
  }

  /** Releases the timer of a task that has completed or was cancelled. */
  void releaseTimer(SimulatedTask<?> task) {
    TimerPool.PooledTimer timer = waiting.remove(task);
    if (timer != null) {
      timer.release();
    }
  }

  // Shutdown.

  @Override
  public void shutdown() {
    shutDown = true;
    List.copyOf(waiting.keySet()).stream()
        .filter(SimulatedTask::isPeriodic)
        .forEach(task -> task.cancel(false));
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutDown = true;
    List<Runnable> unstarted = new ArrayList<>(next);
    waiting.keySet().stream().filter(task -> task != currentTask).forEach(unstarted::add);
    next.clear();
    waiting.values().forEach(TimerPool.PooledTimer::release);
    waiting.clear();
    return unstarted;
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && currentTask == null && next.isEmpty() && waiting.isEmpty();
  }

  /** Returns immediately, because no task could run while a handler blocks. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }

  /** Shuts down without waiting for termination. */
  @Override
  public void close() {
    shutdown();
  }

  private void requireRunning() {
    if (shutDown) {
      throw new RejectedExecutionException("the executor was shut down");
    }
  }
}
