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
  /** The error that leaves an outcome unknown at once, in the class of timeouts but without one. */
  public static final String CONNECTION_RESET = "connection reset";

  /** Begins the name of an exception that has likewise left an outcome unknown. */
  public static final String THREW = "threw ";

  /** Begins the name of a reply that has likewise left an outcome unknown. */
  public static final String ANSWERED = "answered with ";

  private static final int LONGEST_ERROR = 60;

  /** Returns {@code timed out}, {@code failed: HTTP 503} or {@code timed out after HTTP 503}. */
  public String describe() {
    return describe(" after ");
  }

  /** Like {@link #describe()}, but {@code timed out, last error: HTTP 503}. */
  public String withLastError() {
    return describe(", last error: ");
  }

  private String describe(String beforeLastError) {
    return error
        .map(name -> prefix(name, beforeLastError) + abbreviated(name))
        .orElse(type.label());
  }

  /** Returns whether it is in the class of timeouts although the system has answered. */
  public boolean isIndefiniteReply() {
    return type == OperationClass.TIMED_OUT
        && error.filter(name -> name.startsWith(ANSWERED)).isPresent();
  }

  private String prefix(String name, String beforeLastError) {
    // The name of a result can already say how it ended, as "timed out at charge" does.
    if (name.startsWith(type.label() + " ")) {
      return "";
    }
    if (type == OperationClass.TIMED_OUT
        && (name.equals(CONNECTION_RESET) || name.startsWith(THREW) || name.startsWith(ANSWERED))) {
      return "with an unknown outcome: ";
    }
    return type.label() + (type == OperationClass.FAILED ? ": " : beforeLastError);
  }

  private static String abbreviated(String text) {
    return text.codePointCount(0, text.length()) > LONGEST_ERROR
        ? text.substring(0, text.offsetByCodePoints(0, LONGEST_ERROR)) + "…"
        : text;
  }

  /** The number of lost operations with one reason. */
  public record Count(FailureReason reason, long operations) {}
}
