package dev.faultline.explore.model;

import dev.faultline.history.Outcome;
import dev.faultline.trace.SilentFact;

/** The start or end of an operation, as a fact of its client. Only the history sees it. */
public sealed interface OperationFact extends SilentFact {
  /**
   * @param operation a record of the service
   */
  record Invoked(Object operation) implements OperationFact {}

  record Completed(Outcome<?> outcome) implements OperationFact {}
}
