package dev.faultline.hosting;

import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A task of a {@link SimulatedExecutor}, and the future that its submitter holds. */
final class SimulatedTask<T extends @Nullable Object> extends FutureTask<T>
    implements RunnableScheduledFuture<T> {
  private final SimulatedExecutor executor;

  /** The time of the task's next run, on the node's monotonic clock. */
  private long scheduledTime;

  /** Positive for a fixed rate, negative for a fixed delay, and 0 for a task that runs once. */
  private final long period;

  SimulatedTask(SimulatedExecutor executor, Callable<T> task, long scheduledTime, long period) {
    super(task);
    this.executor = executor;
    this.scheduledTime = scheduledTime;
    this.period = period;
  }

  @Override
  public void run() {
    if (!isPeriodic()) {
      super.run();
    } else if (runAndReset()) {
      scheduledTime = period > 0 ? scheduledTime + period : executor.now() - period;
      executor.repeat(this);
    }
  }

  @Override
  public boolean isPeriodic() {
    return period != 0;
  }

  @Override
  public long getDelay(TimeUnit unit) {
    return unit.convert(scheduledTime - executor.now(), TimeUnit.NANOSECONDS);
  }

  @Override
  public int compareTo(Delayed other) {
    return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
  }

  /** Never interrupts, because only a running task's own code can cancel it. */
  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    return super.cancel(false);
  }

  @Override
  protected void done() {
    executor.releaseTimer(this);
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
}
