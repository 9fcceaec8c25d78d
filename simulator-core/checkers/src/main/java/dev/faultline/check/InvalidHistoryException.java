package dev.faultline.check;

import dev.faultline.history.Operation;

/** Thrown when a history cannot be checked because of one of its operations. */
public final class InvalidHistoryException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final long operationId;

  /** Creates the exception with a message that says what was expected, without the place. */
  public InvalidHistoryException(Operation operation, String message) {
    super(message);
    operationId = operation.id();
  }

  /** Returns the {@link Operation#id} of the operation at fault. */
  public long operationId() {
    return operationId;
  }
}
