package dev.faultline.service;

import dev.faultline.values.Rate;
import java.util.Optional;

/** A {@link Service} with its own defaults for the {@code workload} section. */
public interface DefaultLoad {
  int defaultClients(int servers);

  /** Returns the pacing of a closed loop that has neither a think time nor a pacing of its own. */
  Rate defaultRate();

  /** Returns the default number of keys; empty for the usual one. */
  default Optional<Integer> defaultKeys() {
    return Optional.empty();
  }
}
