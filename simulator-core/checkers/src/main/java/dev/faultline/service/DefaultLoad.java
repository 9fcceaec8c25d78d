package dev.faultline.service;

import dev.faultline.values.Rate;
import java.util.Optional;

/** A {@link Service} with its own defaults for the {@code workload} section. */
public interface DefaultLoad {
  int defaultClients(int servers);

  /**
   * Returns the rate of a workload that has neither a think time nor arrivals with their own rate.
   */
  Rate defaultRate();

  /** Returns the default number of keys; empty for the usual one. */
  default Optional<Integer> defaultKeys() {
    return Optional.empty();
  }
}
