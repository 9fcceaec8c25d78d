package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Durations;

/** Formats the times of operations for the messages of history checkers. */
final class TimeFormat {
  private TimeFormat() {}

  /** Returns {@code 12.3s..12.4s}, or {@code 12.3s.., outcome unknown}. */
  static String span(Operation operation) {
    String from = time(operation.invoked()) + "..";
    return switch (operation.outcome()) {
      case Outcome.Ok<?> ok -> from + time(operation.completed());
      case Outcome.Failed<?> failed -> from + time(operation.completed()) + ", failed";
      case Outcome.Unknown<?> unknown -> from + ", outcome unknown";
    };
  }

  /** Formats a time, truncated to microseconds for readability. */
  private static String time(long nanos) {
    return Durations.format(nanos < 1_000 ? nanos : nanos - nanos % 1_000);
  }
}
