package dev.faultline.campaign;

import dev.faultline.execution.Vigil;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work of a {@link Crew}, which is watched: code of a system may never return.
 *
 * @param <T> what the work gives
 */
public final class Shift<T> {
  private final Function<Vigil, T> work;
  private final Pulse pulse;
  private @Nullable Future<Optional<T>> future;
  private volatile Watch.@Nullable Glance latest;

  /** How it ended. */
  public sealed interface End<T> {
    /** The work is done. */
    record Done<T>(T result) implements End<T> {}

    /** It was not begun, because the crew had been told to stop; or nobody wanted it any more. */
    record Skipped<T>() implements End<T> {}

    /** It threw. */
    record Threw<T>(Throwable thrown) implements End<T> {}

    /** It goes on and on without an event; its thread is left behind. */
    record Stuck<T>(Hang hang) implements End<T> {}
  }

  Shift(Function<Vigil, T> work, Pulse pulse) {
    this.work = work;
    this.pulse = pulse;
  }

  void submitted(Future<Optional<T>> to) {
    future = to;
  }

  /** Does the work, on a thread of the crew. */
  T perform() {
    Thread thread = Thread.currentThread();
    try {
      return work.apply(
          (scenario, simulation) -> latest = new Watch.Glance(thread, scenario, simulation));
    } finally {
      // Who keeps the shift for its result must not keep the whole simulation with it.
      latest = null;
    }
  }

  /**
   * Waits for the end.
   *
   * @param patience how long the thread may work or wait without an event
   * @param abandoned asked now and then: does nobody want the result any more?
   */
  public End<T> await(Duration patience, BooleanSupplier abandoned) {
    Watch watch = new Watch(pulse, patience);
    while (true) {
      boolean unwanted = abandoned.getAsBoolean();
      Optional<End<T>> end = poll();
      if (end.isPresent()) {
        return end.get();
      }
      if (unwanted) {
        return new End.Skipped<>();
      }
      Optional<Hang> hang = watch.look(latest);
      if (hang.isPresent()) {
        return new End.Stuck<>(hang.get());
      }
    }
  }

  private Optional<End<T>> poll() {
    if (future == null) {
      throw new IllegalStateException("not submitted");
    }
    try {
      return Optional.of(
          future
              .get(Watch.LOOK.toMillis(), TimeUnit.MILLISECONDS)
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
