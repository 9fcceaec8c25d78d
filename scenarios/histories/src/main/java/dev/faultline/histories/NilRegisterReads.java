package dev.faultline.histories;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.histories.model.HistoryOperationHelpers;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The reads of registers that returned nil. They found no value, but Knossos takes nil for an
 * unknown value and accepts it in every state, which hides lost data.
 *
 * @param present whether the history has any
 * @param removal leaves them out of an outcome
 */
record NilRegisterReads(boolean present, UnaryOperator<Outcome<?>> removal) {
  static final NilRegisterReads NONE = new NilRegisterReads(false, outcome -> outcome);

  /** Checks every read, and says so if only those of nil make the history a violation. */
  HistoryReport check(List<Operation> history, Function<List<Operation>, HistoryReport> checker) {
    HistoryReport report = checker.apply(history);
    return present
            && report.verdict() == Verdict.VIOLATION
            && checker.apply(without(history)).verdict() == Verdict.PASS
        ? report.withWarning(
            "The violation rests on a read of nil, which Knossos accepts in any state. If your"
                + " client records an unknown value as nil, use --jepsen-compatible.")
        : report;
  }

  /** Checks the other reads, and says so if that hides a violation. */
  HistoryReport checkAsKnossos(
      List<Operation> history, Function<List<Operation>, HistoryReport> checker) {
    if (!present) {
      return checker.apply(history);
    }
    HistoryReport report = checker.apply(without(history));
    return report.verdict() != Verdict.VIOLATION
            && checker.apply(history).verdict() == Verdict.VIOLATION
        ? report.withWarning(
            "This is the verdict of Knossos, which accepts a read of nil in any state. Without"
                + " --jepsen-compatible, it is a violation.")
        : report;
  }

  private List<Operation> without(List<Operation> history) {
    return history.stream()
        .map(each ->
            HistoryOperationHelpers.derive(each, each.operation(), removal.apply(each.outcome())))
        .toList();
  }
}
