package dev.faultline.protocols.stream.config;

import dev.faultline.values.Durations;
import dev.faultline.values.Require;
import java.time.Duration;

/** The ranges that several settings share. */
final class StreamConfigLimits {
  private static final Duration MILLISECOND = Duration.ofMillis(1);

  private StreamConfigLimits() {}

  /** Requires 1 ms to 24 h. */
  static void interval(String key, Duration value) {
    Require.atLeast(MILLISECOND, key, value);
  }

  /** Event time has a resolution of one millisecond. */
  static void wholeMillis(String key, Duration value) {
    Require.withinADay(key, value);
    require(value.toNanos() % MILLISECOND.toNanos() == 0, key, "whole milliseconds", value);
  }

  static void require(boolean holds, String key, String expected, Duration value) {
    if (!holds) {
      throw new IllegalArgumentException(
          key + ": expected " + expected + ", got " + Durations.format(value));
    }
  }
}
