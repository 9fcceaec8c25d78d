package dev.faultline.servicelevel;

import java.util.Optional;

/** Simulates the seed of a run again with fewer faults, to tell what the others caused. */
public interface Reruns {
  ServiceLevels withoutFaults();

  /**
   * Returns the run with only the faults that start before a time; empty if that is not possible.
   *
   * @param baseline the result of {@link #withoutFaults}
   */
  default Optional<ServiceLevels> withFaultsBefore(long time, ServiceLevels baseline) {
    return Optional.empty();
  }
}
