package dev.faultline.histories.model;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.InvalidHistoryException;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Checks the operations of each key as a history of their own, as {@code jepsen.independent} does.
 * Requests are {@link Keyed}, and results are not. The checker's limits apply to each key.
 */
public record PerKeyChecker(HistoryChecker checker) implements HistoryChecker {
  @Override
  public List<ConsistencyModel> models() {
    return checker.models();
  }

  /** Checks each key; a pass is undecided if it does not carry over to the whole history. */
  @Override
  public HistoryReport check(List<Operation> history, ConsistencyModel model) {
    HistoryReport report = checkEachKey(history, model);
    if (report.verdict() != Verdict.PASS
        || !ordersSessionsAcrossKeys(model)
        || visitsKeysInOneOrder(history)
        || isLinearizable(history)) {
      return report;
    }
    return HistoryReport.undecided(
        model,
        report.operations(),
        "each key passes separately, which does not suffice: processes use several keys in turn, and the model '"
            + model.key()
            + "' also orders operations on different keys");
  }

  private static boolean ordersSessionsAcrossKeys(ConsistencyModel model) {
    return switch (model) {
      case SEQUENTIAL, CAUSAL, MONOTONIC_WRITES, WRITES_FOLLOW_READS -> true;
      default ->
          model.implies(ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED)
              && !model.implies(ConsistencyModel.STRONG_READ_UNCOMMITTED);
    };
  }

  /**
   * Returns whether no process goes back to an older key, as with Jepsen's generators. The orders
   * of the keys' operations can then be concatenated.
   */
  private static boolean visitsKeysInOneOrder(List<Operation> history) {
    Map<Long, Long> latestIds = new HashMap<>();
    for (List<Operation> part : byKey(history).values()) {
      for (Operation operation : part) {
        if (latestIds.merge(operation.process(), operation.id(), Math::max) > operation.id()) {
          return false;
        }
      }
    }
    return true;
  }

  /** Linearizability is local (Herlihy and Wing, TOPLAS 1990), and implies the weaker models. */
  private boolean isLinearizable(List<Operation> history) {
    return models().stream()
        .filter(model -> model.implies(ConsistencyModel.LINEARIZABLE))
        .anyMatch(model -> checkEachKey(history, model).verdict() == Verdict.PASS);
  }

  /** Reports the key with the earliest finding, or else the first that is undecided. */
  private HistoryReport checkEachKey(List<Operation> history, ConsistencyModel model) {
    if (history.isEmpty()) {
      return checker.check(history, model);
    }
    Map<Object, HistoryReport> reports = new LinkedHashMap<>();
    byKey(history).forEach((key, part) -> reports.put(key, checker.check(part, model)));
    Object key =
        earliestViolated(reports)
            .or(() -> firstUndecided(reports))
            .orElse(reports.keySet().iterator().next());
    HistoryReport worst = Objects.requireNonNull(reports.get(key));
    UnaryOperator<Finding> restore =
        finding -> HistoryOperationHelpers.restore(finding, history, "Key " + key + ": ");
    return new HistoryReport(
        model,
        worst.verdict(),
        reports.values().stream().mapToLong(HistoryReport::operations).sum(),
        worst.reason().map(reason -> "on key " + key + ", " + reason),
        worst.anomalyTypes(),
        worst.findings().stream().map(restore).toList(),
        worst.allowed().stream().map(restore).toList(),
        worst.ruledOut(),
        warnings(reports));
  }

  private static Map<Object, List<Operation>> byKey(List<Operation> history) {
    List<Operation> ordered = new ArrayList<>(history);
    ordered.sort(Comparator.comparingLong(Operation::id));
    Map<Object, List<Operation>> parts = new LinkedHashMap<>();
    for (Operation operation : ordered) {
      if (!(operation.operation() instanceof Keyed(Object key, Record request))) {
        throw new InvalidHistoryException(operation, "expected an operation with a key");
      }
      parts
          .computeIfAbsent(key, absent -> new ArrayList<>())
          .add(HistoryOperationHelpers.derive(operation, request, operation.outcome()));
    }
    return parts;
  }

  private static Optional<Object> earliestViolated(Map<Object, HistoryReport> reports) {
    return reports.entrySet().stream()
        .filter(entry -> entry.getValue().verdict() == Verdict.VIOLATION)
        .min(
            Comparator.comparingLong(entry ->
                entry.getValue().findings().stream()
                    .mapToLong(Finding::provenAt)
                    .min()
                    .orElse(Long.MAX_VALUE)))
        .map(Map.Entry::getKey);
  }

  private static Optional<Object> firstUndecided(Map<Object, HistoryReport> reports) {
    return reports.entrySet().stream()
        .filter(entry -> entry.getValue().verdict() == Verdict.UNDECIDED)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns each warning once, with the keys that it concerns. */
  private static List<String> warnings(Map<Object, HistoryReport> reports) {
    Map<String, List<Object>> keys = new LinkedHashMap<>();
    reports.forEach((key, report) -> {
      for (String warning : report.warnings()) {
        keys.computeIfAbsent(warning, absent -> new ArrayList<>()).add(key);
      }
    });
    return keys.entrySet().stream()
        .map(entry -> name(entry.getValue()) + ": " + entry.getKey())
        .toList();
  }

  private static String name(List<Object> keys) {
    return "Key "
        + keys.getFirst()
        + (keys.size() == 1 ? "" : " and " + (keys.size() - 1) + " more");
  }
}
