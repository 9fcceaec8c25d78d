package dev.faultline.service;

import java.time.Duration;
import org.apiguardian.api.API;

/** A {@link Service} for which the usual timeout of an operation is too short. */
@API(status = API.Status.STABLE)
public interface DefaultTimeout {
  @API(status = API.Status.INTERNAL)
  Duration USUAL = Duration.ofSeconds(1);

  /** Returns the default of {@code workload.timeout}. */
  Duration defaultTimeout();

  /**
   * Returns whether operations take much longer than a request. A time without a success then says
   * nothing about the system's health, so its runs have no outages and no recovery times.
   */
  default boolean isLongRunning() {
    return false;
  }

  /**
   * Returns how many requests an operation sends at most, if the timeout applies to each of them.
   * The client is then given this multiple of the timeout, and ends a request that exceeds its
   * share.
   */
  @API(status = API.Status.INTERNAL)
  default int timedRequests() {
    return 1;
  }

  /** Returns {@link #isLongRunning()} for any service. */
  @API(status = API.Status.INTERNAL)
  static boolean isLongRunning(Service service) {
    return service instanceof DefaultTimeout slow && slow.isLongRunning();
  }

  /** Returns the default of {@code workload.timeout} for any service. */
  @API(status = API.Status.INTERNAL)
  static Duration of(Service service) {
    return service instanceof DefaultTimeout slow ? slow.defaultTimeout() : USUAL;
  }
}
