package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;

/**
 * A model with its own algorithm for linearizability, which {@link LinearizabilityChecker} uses.
 */
public interface ModelWithOwnLinearizer<S, O, R> extends Model<S, O, R> {
  /** The general search for a linearization, within the checker's limits. */
  @FunctionalInterface
  interface Search {
    /**
     * Checks a history. Consecutive operations with the same id and process are the parts of one
     * operation that is not atomic, and take effect in their order.
     */
    HistoryReport run(Model<?, ?, ?> model, List<Operation> history);
  }

  /**
   * Checks a history for linearizability.
   *
   * @param history the operations, by invocation
   * @param search for the histories that the algorithm cannot decide
   */
  HistoryReport check(List<Operation> history, Search search);

  /** Replaces each operation that is not atomic with its parts, which keep its id and times. */
  default List<Operation> atomicParts(List<Operation> history) {
    return history;
  }
}
