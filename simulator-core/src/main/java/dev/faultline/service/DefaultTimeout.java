package dev.faultline.service;

import java.time.Duration;

/** A {@link Service} for which the usual timeout of an operation is too short. */
public interface DefaultTimeout {
  /** Returns the default of {@code workload.timeout}. */
  Duration defaultTimeout();
}
