package dev.faultline.campaign;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * @deprecated Use {@link WatchdogFuture}.
 */
@Deprecated
public final class Shift<T> {
  private final WatchdogFuture<T> future;

  public sealed interface End<T> {
    record Done<T>(T result) implements End<T> {}

    record Skipped<T>() implements End<T> {}

    record Threw<T>(Throwable thrown) implements End<T> {}

    record Stuck<T>(Hang hang) implements End<T> {}
  }

  Shift(WatchdogFuture<T> future) {
    this.future = future;
  }

  public End<T> await(Duration hangTimeout, BooleanSupplier abandoned) {
    return switch (future.await(hangTimeout, abandoned)) {
      case WatchdogFuture.End.Done<T> done -> new End.Done<>(done.result());
      case WatchdogFuture.End.Skipped<T> skipped -> new End.Skipped<>();
      case WatchdogFuture.End.Threw<T> threw -> new End.Threw<>(threw.thrown());
      case WatchdogFuture.End.Stuck<T> stuck -> new End.Stuck<>(stuck.hang());
    };
  }
}
