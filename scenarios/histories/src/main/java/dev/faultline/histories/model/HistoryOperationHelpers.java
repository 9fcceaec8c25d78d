package dev.faultline.histories.model;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Accessors and copies for the operations of a history. */
public final class HistoryOperationHelpers {
  private HistoryOperationHelpers() {}

  static boolean isOk(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok;
  }

  static boolean isFailed(Operation operation) {
    return operation.outcome() instanceof Outcome.Failed;
  }

  /** Returns whether an operation returned a result, or may have changed the state. */
  static boolean mayMatter(Operation operation, Class<?> reads) {
    return isOk(operation) || !(isFailed(operation) || reads.isInstance(operation.operation()));
  }

  /** Returns the latest time at which an operation can take effect. */
  static long deadline(Operation operation) {
    return isOk(operation) ? operation.completed() : Long.MAX_VALUE;
  }

  /** Returns the elements that an operation returned, if any. */
  static List<?> elements(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?>(Elements result)
        ? result.values()
        : List.of();
  }

  /** Returns an operation with the same id, process and times. */
  public static Operation derive(Operation from, Record request, Outcome<?> outcome) {
    return new Operation(
        from.id(),
        from.client(),
        from.process(),
        request,
        outcome,
        from.intended(),
        from.invoked(),
        from.completed());
  }

  /**
   * Replaces the {@linkplain #derive derived} operations of a finding with those of the history.
   */
  static Finding restore(Finding finding, List<Operation> history, String summaryPrefix) {
    List<Finding.Witness> witnesses = new ArrayList<>();
    for (Finding.Witness witness : finding.witnesses()) {
      Operation original =
          history.stream()
              .filter(each -> each.id() == witness.operation().id())
              .findFirst()
              .orElseThrow();
      witnesses.add(new Finding.Witness(witness.label(), original, witness.steps()));
    }
    return new Finding(
        finding.type(),
        finding.title(),
        summaryPrefix + finding.summary(),
        finding.count(),
        witnesses,
        finding.dependencies());
  }

  /** Reports a violation of linearizability, or a pass if there is no finding. */
  static HistoryReport report(long operations, Optional<Finding> finding) {
    return HistoryReport.of(ConsistencyModel.LINEARIZABLE, operations, finding.stream().toList());
  }
}
