package dev.faultline.service;

import java.util.Optional;

/** A {@link Service} without a sequential model that has its own words for explanations. */
public interface DescribedService extends Service {
  /**
   * Describes an operation, to follow the client's name: {@code added 7}.
   *
   * @param result empty if the operation returned none
   */
  String describe(Record operation, Optional<Object> result);

  /** Returns a sentence that says what clients rely on, and so why a violation matters. */
  String guarantee();

  /** Returns a service as this type, if it is one. */
  static Optional<DescribedService> of(Optional<Service> service) {
    return service.filter(DescribedService.class::isInstance).map(DescribedService.class::cast);
  }
}
