package dev.faultline.campaign;

import dev.faultline.execution.SimulationStartListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A worker pool. Tasks start in the order of submission. The workers are daemon threads, so one
 * that is in an endless loop can be abandoned.
 */
public final class CampaignThreadPool implements AutoCloseable {
  private final ThreadPoolExecutor threads;
  private final Set<WatchdogFuture<?>> running = ConcurrentHashMap.newKeySet();
  private volatile boolean dismissed;

  /** Creates a pool of {@code jobs} threads; at least 1. */
  public CampaignThreadPool(int jobs) {
    this.threads =
        new ThreadPoolExecutor(
            jobs, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named());
  }

  private static ThreadFactory named() {
    AtomicInteger number = new AtomicInteger();
    return work -> {
      Thread thread = new Thread(work, "campaign-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }

  /**
   * Submits a task. The task must report each simulation that it runs to the {@link
   * SimulationStartListener} that it is passed, so that hangs can be detected.
   */
  public <T> WatchdogFuture<T> submit(Function<SimulationStartListener, T> work) {
    return submit(work, () -> false);
  }

  /** Submits a task that is skipped if {@code cancelled} returns true when its turn comes. */
  <T> WatchdogFuture<T> submit(
      Function<SimulationStartListener, T> work, BooleanSupplier cancelled) {
    return new WatchdogFuture<>(
        work, () -> dismissed || cancelled.getAsBoolean(), threads, running);
  }

  /**
   * Runs tasks without hang detection.
   *
   * @param onResult is called on this thread for each result
   * @return their results in order, up to the first task that was skipped or threw {@link
   *     CancellationException}
   */
  public <T> List<T> runAll(List<Supplier<T>> work, BooleanSupplier cancelled, Runnable onResult) {
    List<WatchdogFuture<T>> futures =
        work.stream().map(task -> submit(listener -> task.get(), cancelled)).toList();
    List<T> results = new ArrayList<>();
    for (WatchdogFuture<T> future : futures) {
      WatchdogFuture.End<T> end = future.await();
      if (end instanceof WatchdogFuture.End.Skipped<T>
          || (end instanceof WatchdogFuture.End.Threw<T>(Throwable thrown)
              && thrown instanceof CancellationException)) {
        break;
      }
      results.add(WatchdogTaskRunner.result(end));
      onResult.run();
    }
    return results;
  }

  /** Adds a thread to replace one that was abandoned with a hung task. */
  public void replaceOne() {
    threads.setCorePoolSize(threads.getCorePoolSize() + 1);
  }

  /** Skips all tasks that have not started yet. */
  public void dismiss() {
    dismissed = true;
  }

  /**
   * Skips the remaining tasks. The running ones continue, because they may fill caches that their
   * caller still uses; they are cancelled only if the caller was interrupted.
   */
  @Override
  public void close() {
    dismissed = true;
    if (Thread.currentThread().isInterrupted()) {
      running.forEach(WatchdogFuture::cancel);
    }
    threads.shutdownNow();
  }
}
