package dev.faultline.junit;

import dev.faultline.history.Operation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/** What a directed test waited for did not happen, or its run stopped first. */
final class AwaitFailedError extends AssertionFailedError {
  private static final long serialVersionUID = 1;

  private final transient @Nullable Operation operation;

  AwaitFailedError(String message, Optional<Operation> operation) {
    super(message);
    this.operation = operation.orElse(null);
  }

  /** Returns the operation that did not succeed, if the test waited for one. */
  Optional<Operation> operation() {
    return Optional.ofNullable(operation);
  }
}
