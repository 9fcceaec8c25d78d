package dev.faultline.campaign;

import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future of a task in a {@link CampaignThreadPool}. Waiting for it also detects a hang of the
 * task.
 */
public final class WatchdogFuture<T> {
  private final Future<Optional<T>> future;
  private volatile Watchdog.@Nullable ActiveRun latest;
  private final AtomicBoolean cancelled = new AtomicBoolean();

  /** The outcome of a task. */
  public sealed interface End<T> {
    /** The task completed. */
    record Done<T>(T result) implements End<T> {}

    /** The task did not start because the pool was stopped, or the caller abandoned it. */
    record Skipped<T>() implements End<T> {}

    /** The task threw an exception or an error. */
    record Threw<T>(Throwable thrown) implements End<T> {}

    /** The task hangs, and its thread is abandoned. */
    record Stuck<T>(Hang hang) implements End<T> {}
  }

  WatchdogFuture(
      Function<SimulationStartListener, T> work,
      BooleanSupplier skipped,
      ExecutorService threads,
      Set<WatchdogFuture<?>> running) {
    future =
        threads.submit(() -> {
          running.add(this);
          try {
            return skipped.getAsBoolean() ? Optional.empty() : Optional.of(perform(work));
          } finally {
            running.remove(this);
          }
        });
  }

  /** Ends the task's simulation at its next event, and keeps the task from starting another. */
  void cancel() {
    cancelled.set(true);
  }

  private T perform(Function<SimulationStartListener, T> work) {
    Thread thread = Thread.currentThread();
    try {
      return work.apply(
          new SimulationStartListener() {
            @Override
            public void onProgress(Scenario scenario, Optional<Simulation> simulation) {
              latest = new Watchdog.ActiveRun(thread, scenario, simulation);
              simulation.ifPresent(run -> run.cancelWhen(cancelled::get));
              if (cancelled.get()) {
                simulation.ifPresent(Simulation::abandon);
                throw new CancellationException();
              }
            }

            @Override
            public void onIdle() {
              latest = null;
            }
          });
    } finally {
      // A caller that keeps the task for its result must not retain the whole simulation.
      latest = null;
    }
  }

  /**
   * Waits until the task ends or hangs.
   *
   * @param hangTimeout how long the thread may work or wait without an event
   * @param abandoned is polled, and returns true when the result is no longer needed
   */
  public End<T> await(Duration hangTimeout, BooleanSupplier abandoned) {
    Watchdog watchdog = new Watchdog(ThreadInspector.OF_JVM, hangTimeout);
    while (true) {
      boolean unwanted = abandoned.getAsBoolean();
      Optional<End<T>> end = poll();
      if (end.isPresent()) {
        return end.get();
      }
      if (unwanted) {
        return new End.Skipped<>();
      }
      Optional<Hang> hang = watchdog.check(latest);
      if (hang.isPresent()) {
        return new End.Stuck<>(hang.get());
      }
    }
  }

  /** Waits until the task ends. */
  End<T> await() {
    Optional<End<T>> end = poll();
    while (end.isEmpty()) {
      end = poll();
    }
    return end.get();
  }

  private Optional<End<T>> poll() {
    try {
      return Optional.of(
          future
              .get(Watchdog.POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
              .<End<T>>map(End.Done::new)
              .orElseGet(End.Skipped::new));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(new End.Threw<>(e.getCause() == null ? e : e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(new End.Skipped<>());
    }
  }
}
