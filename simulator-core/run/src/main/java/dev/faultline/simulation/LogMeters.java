package dev.faultline.simulation;

import dev.faultline.partitioned.LogMeter;
import java.util.Optional;

/** Finds the meter of a partitioned log behind the wrappers of its deployment. */
public final class LogMeters {
  private LogMeters() {}

  public static boolean isPartitionedLog(Deployment<?> system) {
    return system.capability(LogMeter.Provider.class).isPresent();
  }

  /** Returns a new meter; empty if the system is not a partitioned log. */
  public static Optional<LogMeter> of(Deployment<?> system, long warmUpNanos, long durationNanos) {
    return system
        .capability(LogMeter.Provider.class)
        .map(provider -> provider.logMeter(warmUpNanos, durationNanos));
  }
}
