package dev.faultline.service;

import dev.faultline.check.Validation;

/**
 * A {@link Service} with its own check of linearizability, because the check uses more than the
 * results of operations: the facts that servers report, or the errors that they answer with.
 */
public interface FactAwareService {
  /** Creates the check {@code linearizable} for one run. */
  Validation linearizability();
}
