package dev.faultline.servicelevel;

import java.util.Optional;

/** Simulates the seed of a run again with fewer faults, to tell what the others caused. */
public interface Reruns {
  ServiceLevels withoutFaults();

  /**
   * Returns when the run without faults first had a success, but at most the limit; 0 if that is
   * not known.
   */
  default long firstSuccessWithoutFaults(long limit) {
    return Math.min(limit, withoutFaults().firstSuccessFrom(0).orElse(0L));
  }

  /**
   * Returns the run with only the faults that start before a time; empty if that is not possible.
   *
   * @param baseline the result of {@link #withoutFaults}
   */
  default Optional<ServiceLevels> withFaultsBefore(long time, ServiceLevels baseline) {
    return Optional.empty();
  }
}
