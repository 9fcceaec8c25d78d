package dev.faultline.service;

import dev.faultline.check.Validation;

/**
 * A {@link Service} whose state also changes without operations, so that its histories can be
 * checked only together with the facts that its servers report.
 */
public interface FactAwareService {
  /** Creates the check {@code linearizable} for one run; it is also a {@code FactObserver}. */
  Validation linearizability();
}
