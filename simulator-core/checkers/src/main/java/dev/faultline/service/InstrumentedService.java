package dev.faultline.service;

import dev.faultline.check.ObservingValidation;

/**
 * A {@link Service} whose state also changes without operations, so that its histories can be
 * checked only together with the facts that its servers report.
 */
public interface InstrumentedService {
  /** Creates the check {@code linearizable} for one run. */
  ObservingValidation linearizability();
}
