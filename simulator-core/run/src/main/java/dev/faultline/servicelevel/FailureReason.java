package dev.faultline.servicelevel;

import dev.faultline.history.OperationClass;
import java.util.Optional;

/**
 * Why an operation was lost.
 *
 * @param error the system's name for the error; for an operation without a response, that of its
 *     latest attempt, if the client reported one
 */
public record FailureReason(OperationClass type, Optional<String> error) {
  /** Returns {@code timed out}, {@code failed with 503} or {@code timed out after 503}. */
  public String inWords() {
    return type.label()
        + error
            .map(name -> (type == OperationClass.FAILED ? " with " : " after ") + name)
            .orElse("");
  }

  /** The number of lost operations with one reason. */
  public record Count(FailureReason reason, long operations) {}
}
