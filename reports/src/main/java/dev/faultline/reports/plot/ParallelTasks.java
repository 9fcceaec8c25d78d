package dev.faultline.reports.plot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on the cores that the calling thread leaves idle. A task that has not begun when its
 * result is needed runs on the thread that needs it.
 *
 * <p>Parallel tasks need more memory than tasks in turn. So no thread is started if memory is
 * scarce, and a task that ran out of it is repeated; every task must be repeatable.
 */
public final class ParallelTasks implements AutoCloseable {
  private static final long MIN_FREE_BYTES = 128 << 20;

  private final int maxThreads;
  private final BooleanSupplier hasMemory;
  private final Queue<FutureTask<?>> queue = new ArrayDeque<>();
  private final List<Thread> threads = new ArrayList<>();
  private int working;

  public ParallelTasks() {
    this(Runtime.getRuntime().availableProcessors() - 1, ParallelTasks::hasMemory);
  }

  public ParallelTasks(int maxThreads, BooleanSupplier hasMemory) {
    this.hasMemory = hasMemory;
    this.maxThreads = maxThreads;
  }

  /** A task that has been started. */
  public interface Task<T> {
    /**
     * Returns the result, or throws what the task threw.
     *
     * @throws CancellationException if the calling thread is interrupted
     */
    T get();
  }

  public synchronized <T> Task<T> start(Supplier<T> work) {
    FutureTask<T> future = new FutureTask<>(work::get);
    queue.add(future);
    if (working < maxThreads && hasMemory.getAsBoolean()) {
      threads.add(Thread.ofPlatform().name("faultline-task").daemon().start(this::work));
      working++;
    }
    return () -> result(future, work);
  }

  /** Returns whether work on another thread would find an idle core and enough memory. */
  public static boolean hasCapacity() {
    return Runtime.getRuntime().availableProcessors() > 1 && hasMemory();
  }

  /** Returns whether at least half of the heap, and no small amount, is free. */
  private static boolean hasMemory() {
    Runtime jvm = Runtime.getRuntime();
    long used = jvm.totalMemory() - jvm.freeMemory();
    return jvm.maxMemory() - used >= Math.max(MIN_FREE_BYTES, used);
  }

  private void work() {
    for (FutureTask<?> task = nextOrRetire(); task != null; task = nextOrRetire()) {
      task.run();
    }
  }

  private synchronized @Nullable FutureTask<?> nextOrRetire() {
    if (queue.isEmpty()) {
      working--;
    }
    return queue.poll();
  }

  private synchronized @Nullable FutureTask<?> nextIfBusy(FutureTask<?> awaited) {
    if (awaited.isDone()) {
      return null;
    }
    return queue.remove(awaited) ? awaited : queue.poll();
  }

  private <T> T result(FutureTask<T> future, Supplier<T> work) {
    try {
      // Instead of waiting for another thread, this one runs the tasks that follow.
      for (FutureTask<?> task = nextIfBusy(future); task != null; task = nextIfBusy(future)) {
        checkInterrupt();
        task.run();
      }
      checkInterrupt();
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    } catch (ExecutionException e) {
      return switch (e.getCause()) {
        case OutOfMemoryError full -> work.get();
        case Error error -> throw error;
        case RuntimeException exception -> throw exception;
        case null, default -> throw new IllegalStateException(e);
      };
    }
  }

  /** Throws if the current thread is interrupted. A long task calls it now and then. */
  public static void checkInterrupt() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
  }

  /**
   * Drops the tasks that have not begun, interrupts the others, and waits until they have ended.
   */
  @Override
  public void close() {
    List<Thread> started;
    synchronized (this) {
      queue.forEach(task -> task.cancel(false));
      queue.clear();
      started = List.copyOf(threads);
    }
    started.forEach(Thread::interrupt);
    boolean interrupted = Thread.interrupted();
    for (Thread thread : started) {
      while (thread.isAlive()) {
        try {
          thread.join();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
