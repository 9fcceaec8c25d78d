package dev.faultline.history;

import java.util.Optional;

/**
 * A result that a summary counts by its kind, where clients may get an answer that is not what they
 * wanted: {@code completed}, {@code refused by stock}.
 */
public interface Counted {
  /** The kind in a few words, the same for all results that are to be counted together. */
  String countedAs();

  /** How the business transaction ended, if this is the result of one. */
  default Optional<BusinessOutcome> businessOutcome() {
    return Optional.empty();
  }

  /** How it counts for availability: as its business outcome does, or else as a success. */
  default OperationClass operationClass() {
    return businessOutcome().map(BusinessOutcome::operationClass).orElse(OperationClass.SUCCEEDED);
  }
}
