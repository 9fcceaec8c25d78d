package dev.faultline.workload;

import dev.faultline.history.Operation;
import java.time.Duration;
import java.util.Optional;

/** The operations that one client performs at the end of a run, one after another. */
@FunctionalInterface
public interface FinalOperations {
  /**
   * Returns the next operation; empty if there is none.
   *
   * @param previous the previous final operation of this client, which has ended
   * @param elapsed the time since the final operations began
   */
  Optional<Record> next(Optional<Operation> previous, Duration elapsed);

  /** Returns the least time from the start of an operation to the next call of {@link #next}. */
  default Duration intervalAfter(Record operation) {
    return Duration.ZERO;
  }

  static FinalOperations once(Record operation) {
    return (previous, elapsed) -> previous.isEmpty() ? Optional.of(operation) : Optional.empty();
  }
}
