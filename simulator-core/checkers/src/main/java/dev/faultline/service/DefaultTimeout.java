package dev.faultline.service;

import dev.faultline.values.Semantics;
import java.time.Duration;

/** A {@link Service} for which the usual timeout of an operation is too short. */
public interface DefaultTimeout {
  Duration USUAL = Duration.ofSeconds(1);

  /** Returns the default of {@code workload.timeout}. */
  Duration defaultTimeout();

  /** Returns the first version that has this default; earlier ones have the usual timeout. */
  default Semantics defaultTimeoutSince() {
    return Semantics.V1;
  }

  /** Returns the default of {@code workload.timeout} for any service. */
  static Duration of(Service service, Semantics semantics) {
    return service instanceof DefaultTimeout slow && semantics.isAtLeast(slow.defaultTimeoutSince())
        ? slow.defaultTimeout()
        : USUAL;
  }
}
