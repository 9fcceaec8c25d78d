package dev.faultline.explore.search;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs numbered tasks on the calling thread and a few others. */
final class WorkerPool implements AutoCloseable {
  private final int helpers;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("explore-", 1).daemon().factory());

  WorkerPool(int jobs) {
    this.helpers = jobs - 1;
  }

  /** Returns when all tasks have run. */
  void run(int tasks, IntConsumer task) {
    AtomicInteger next = new AtomicInteger();
    Runnable worker =
        () -> {
          for (int i = next.getAndIncrement(); i < tasks; i = next.getAndIncrement()) {
            task.accept(i);
          }
        };
    CompletableFuture<?>[] others = new CompletableFuture<?>[Math.clamp(tasks - 1L, 0, helpers)];
    Arrays.setAll(others, i -> CompletableFuture.runAsync(worker, threads));
    worker.run();
    try {
      CompletableFuture.allOf(others).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof OutOfMemoryError full) {
        throw full;
      }
      throw e;
    }
  }

  @Override
  public void close() {
    threads.close();
  }
}
