package dev.faultline.campaign;

import dev.faultline.execution.SimulationStartListener;
import java.time.Duration;
import java.util.function.Function;

/** Runs work that may hang on a thread that can be abandoned, under a watchdog. */
public final class WatchdogTaskRunner {
  private WatchdogTaskRunner() {}

  /**
   * Runs the work, and returns its result.
   *
   * @param hangTimeout how long a run may work or wait without an event
   * @param work must notify the given listener of each of its runs
   * @throws HangException when one of them never ends
   */
  public static <T> T call(Duration hangTimeout, Function<SimulationStartListener, T> work) {
    try (CampaignThreadPool pool = new CampaignThreadPool(1)) {
      return result(pool.submit(work).await(hangTimeout, () -> false));
    }
  }

  /**
   * Returns the result of a task, or throws what the task threw.
   *
   * @throws HangException when one of its runs never ends
   */
  public static <T> T result(WatchdogFuture.End<T> end) {
    return switch (end) {
      case WatchdogFuture.End.Done<T>(T result) -> result;
      case WatchdogFuture.End.Stuck<T>(Hang hang) -> throw new HangException(hang);
      case WatchdogFuture.End.Threw<T>(Throwable thrown) -> throw unchecked(thrown);
      case WatchdogFuture.End.Skipped<T> skipped -> throw new IllegalStateException("interrupted");
    };
  }

  /** Returns the throwable as an unchecked exception, or throws it if it is an {@link Error}. */
  public static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(thrown);
  }
}
