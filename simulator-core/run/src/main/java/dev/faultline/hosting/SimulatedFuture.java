package dev.faultline.hosting;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A future that completes inside a handler and never uses a JDK thread. */
final class SimulatedFuture<T extends @Nullable Object> extends CompletableFuture<T> {
  private final ScheduledExecutorService executor;

  SimulatedFuture(ScheduledExecutorService executor) {
    this.executor = executor;
  }

  @Override
  public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
    return new SimulatedFuture<>(executor);
  }

  @Override
  public Executor defaultExecutor() {
    return executor;
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return within(timeout, unit, () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return within(timeout, unit, () -> complete(value));
  }

  private CompletableFuture<T> within(long timeout, TimeUnit unit, Runnable late) {
    if (!isDone()) {
      var limit = executor.schedule(late, timeout, unit);
      var unused = whenComplete((result, thrown) -> limit.cancel(false));
    }
    return this;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    BlockingCallGuard.requireDone(this);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    BlockingCallGuard.requireDone(this);
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    BlockingCallGuard.requireDone(this);
    return super.join();
  }
}
