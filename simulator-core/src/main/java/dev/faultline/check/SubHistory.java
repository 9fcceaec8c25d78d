package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The part of a history that belongs to one partition.
 *
 * @param effective operations that may have had an effect, by invocation
 * @param failed operations that had none
 * @param <S> the states of the model
 * @param <O> its operations
 * @param <R> its results
 */
record SubHistory<S, O, R>(
    Model<S, O, R> model, List<Operation> effective, List<Operation> failed) {
  /** Creates an empty sub-history. */
  SubHistory(Model<S, O, R> model) {
    this(model, new ArrayList<>(), new ArrayList<>());
  }

  /**
   * Assigns integer ids to the operations and states, for the search.
   *
   * @param merged whether states that the history cannot distinguish get the same id
   * @param maxWords the memory limit for {@link OperationEffectInference}, in 64-bit words
   */
  HistoryPartition<S, O, R> number(boolean merged, long maxWords) {
    return new HistoryPartition<>(model, effective, failed, merged, maxWords);
  }

  /** Returns the operations that returned a result, in order of completion. */
  List<Operation> completed() {
    return effective.stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .sorted(Comparator.comparingLong(Operation::completed).thenComparingLong(Operation::id))
        .toList();
  }

  /**
   * Returns the history as it was when {@code last} completed; operations still open then get an
   * unknown outcome.
   */
  SubHistory<S, O, R> until(Operation last) {
    List<Operation> known = new ArrayList<>();
    for (Operation operation : effective) {
      if (operation.invoked() <= last.completed()) {
        known.add(isAfter(operation, last) ? open(operation) : operation);
      }
    }
    return new SubHistory<>(model, known, failed);
  }

  private static boolean isAfter(Operation operation, Operation last) {
    return operation.completed() > last.completed()
        || (operation.completed() == last.completed() && operation.id() > last.id());
  }

  private static Operation open(Operation operation) {
    return new Operation(
        operation.id(),
        operation.client(),
        operation.process(),
        operation.operation(),
        new Outcome.Unknown<>(),
        operation.intended(),
        operation.invoked(),
        operation.completed());
  }
}
