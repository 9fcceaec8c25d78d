package dev.faultline.campaign;

import dev.faultline.execution.Vigil;
import java.time.Duration;
import java.util.function.Function;

/** Runs work that may hang on a thread that can be abandoned, under a watchdog. */
public final class WatchedCall {
  private WatchedCall() {}

  /**
   * Does it.
   *
   * @param patience how long a run may work or wait without an event
   * @param work tells the vigil of each of its runs
   * @throws HangException when one of them never ends
   */
  public static <T> T call(Duration patience, Function<Vigil, T> work) {
    return result(end(patience, work));
  }

  /** Runs the work as {@link #call} does, and returns how it ended instead of throwing. */
  public static <T> Shift.End<T> end(Duration patience, Function<Vigil, T> work) {
    try (Crew crew = new Crew(1)) {
      return crew.submit(work).await(patience, () -> false);
    }
  }

  /**
   * What work gave.
   *
   * @throws HangException when one of its runs never ends
   */
  public static <T> T result(Shift.End<T> end) {
    return switch (end) {
      case Shift.End.Done<T>(T result) -> result;
      case Shift.End.Stuck<T>(Hang hang) -> throw new HangException(hang);
      case Shift.End.Threw<T>(Throwable thrown) -> throw unchecked(thrown);
      case Shift.End.Skipped<T> skipped -> throw new IllegalStateException("interrupted");
    };
  }

  /** Throws an error; returns anything else as an unchecked exception. */
  public static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(thrown);
  }
}
