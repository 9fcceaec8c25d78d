package dev.faultline.history;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * An operation together with how it is counted: succeeded, timed out and so on. All client-side
 * metrics are computed from these entries.
 *
 * @param counted whether it is in the denominator of availability
 * @param cutOffAfter present if the end of the load, the fault phase or the run cut the operation
 *     off: how many nanoseconds it had waited, or the oldest operation ahead of it at its client
 */
public record LedgerEntry(
    Operation operation, OperationClass type, boolean counted, OptionalLong cutOffAfter) {

  /** Returns the entry of an uninterrupted operation, classified by its outcome. */
  public static LedgerEntry of(Operation operation) {
    return of(operation, classOf(operation));
  }

  /**
   * Returns the entry of an operation that ended in the given way and was not cut off by the end of
   * a phase or of the run.
   */
  public static LedgerEntry of(Operation operation, OperationClass type) {
    boolean counted = type != OperationClass.REFUSED && type != OperationClass.CLIENT_DIED;
    return new LedgerEntry(operation, type, counted, OptionalLong.empty());
  }

  private static OperationClass classOf(Operation operation) {
    if (operation.outcome() instanceof Outcome.Ok<?>(Object result)) {
      return result instanceof Counted counted
          ? counted.operationClass()
          : OperationClass.SUCCEEDED;
    }
    if (operation.unsent().isPresent()) {
      return switch (operation.unsent().get()) {
        case CLIENT_DOWN -> OperationClass.CLIENT_DIED;
        case CLIENT_BUSY, WAITED_TOO_LONG, LOAD_ENDED -> OperationClass.NEVER_STARTED;
      };
    }
    return operation.outcome() instanceof Outcome.Failed<?>
        ? OperationClass.FAILED
        : OperationClass.TIMED_OUT;
  }

  /** Returns whether the operation counts as a success for availability. */
  public boolean succeeded() {
    return type == OperationClass.SUCCEEDED;
  }

  /** Returns whether the operation counts against availability. */
  public boolean isLost() {
    return counted && !succeeded();
  }

  /** Returns whether the operation was lost without a response, so its latency is unbounded. */
  public boolean isUnanswered() {
    return isLost() && type != OperationClass.FAILED;
  }

  /** Returns the nanoseconds from the operation's scheduled time to its end. */
  public long latency() {
    return operation.completed() - operation.intended();
  }

  /** Returns the business outcome, if the operation has one and was not cut off. */
  public Optional<BusinessOutcome> businessOutcome() {
    return cutOffAfter.isPresent() ? Optional.empty() : operation.businessOutcome();
  }
}
