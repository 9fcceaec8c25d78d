package dev.faultline.history;

import java.util.Optional;
import org.apiguardian.api.API;

/** A result that summaries count by category: {@code completed}, {@code refused by stock}. */
@API(status = API.Status.STABLE)
public interface Counted {
  /** Returns a short category name; results with the same name are counted together. */
  String countedAs();

  /** How the business transaction ended, if this is the result of one. */
  @API(status = API.Status.INTERNAL)
  default Optional<BusinessOutcome> businessOutcome() {
    return Optional.empty();
  }

  /** Returns how this result counts for availability: by its business outcome, or as a success. */
  @API(status = API.Status.INTERNAL)
  default OperationClass operationClass() {
    return businessOutcome().map(BusinessOutcome::operationClass).orElse(OperationClass.SUCCEEDED);
  }
}
