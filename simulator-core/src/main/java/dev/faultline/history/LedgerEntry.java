package dev.faultline.history;

import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/**
 * An operation with its class. Every figure about clients is computed from these entries.
 *
 * @param counted whether it is in the denominator of availability
 * @param cutOffAfter for an operation that the end of the load, the fault phase or the run cut off:
 *     how long it, or the oldest one ahead of it at its client, had been due; nanoseconds
 */
@API(status = API.Status.STABLE)
public record LedgerEntry(
    Operation operation, OperationClass type, boolean counted, OptionalLong cutOffAfter) {

  /** The entry of an operation that ended by itself, classified by its outcome. */
  public static LedgerEntry of(Operation operation) {
    return of(operation, classOf(operation));
  }

  /** The entry of an operation that was not cut off. */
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
    if (operation.outcome() instanceof Outcome.Failed<?>(String why)) {
      return switch (why) {
        case Operation.CLIENT_DOWN -> OperationClass.CLIENT_DIED;
        case Operation.CLIENT_BUSY, Operation.WAITED_TOO_LONG, Operation.LOAD_ENDED ->
            OperationClass.NEVER_STARTED;
        default -> OperationClass.FAILED;
      };
    }
    return OperationClass.TIMED_OUT;
  }

  /** Whether it counts for availability. */
  public boolean succeeded() {
    return type == OperationClass.SUCCEEDED;
  }

  /** Whether it counts against availability. */
  public boolean isLost() {
    return counted && !succeeded();
  }

  /** Whether it is lost and ended in a wait rather than an error, so its latency has no bound. */
  public boolean isUnanswered() {
    return isLost() && type != OperationClass.FAILED;
  }

  /** From when it was due until it ended, nanoseconds. */
  public long latency() {
    return operation.completed() - operation.intended();
  }

  /** How its business transaction ended, if it is one and got an answer that counts. */
  public Optional<BusinessOutcome> businessOutcome() {
    return cutOffAfter.isPresent() ? Optional.empty() : operation.businessOutcome();
  }
}
