package dev.faultline.protocols.leaderless.config;

import dev.faultline.values.DataSize;
import dev.faultline.values.Require;
import java.time.Duration;

/** The bounds that several settings share. */
final class QuorumConfigLimits {
  /** Each server tracks the heartbeats of all others, so memory grows with the square. */
  static final int SERVERS = 256;

  private QuorumConfigLimits() {}

  static void interval(String setting, Duration value) {
    Require.atLeast(Duration.ofMillis(1), setting, value);
  }

  static void repairInterval(String setting, Duration value) {
    Require.withinAYear(Duration.ofMillis(1), setting, value);
  }

  static void size(String setting, DataSize value) {
    if (value.bytes() < 1 || value.bytes() > 1L << 30) {
      throw new IllegalArgumentException(setting + ": expected 1B to 1GiB, got " + value);
    }
  }
}
