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
  private static final int LONGEST_ERROR = 60;

  /** Returns {@code timed out}, {@code failed: 503} or {@code timed out after 503}. */
  public String inWords() {
    String separator = type == OperationClass.FAILED ? ": " : " after ";
    return type.label() + error.map(name -> separator + abbreviated(name)).orElse("");
  }

  private static String abbreviated(String text) {
    return text.codePointCount(0, text.length()) > LONGEST_ERROR
        ? text.substring(0, text.offsetByCodePoints(0, LONGEST_ERROR)) + "…"
        : text;
  }

  /** The number of lost operations with one reason. */
  public record Count(FailureReason reason, long operations) {}
}
