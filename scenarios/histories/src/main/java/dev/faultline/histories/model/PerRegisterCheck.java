package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.MicroOp;
import dev.faultline.isolation.Transaction;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Projects a history of transactions onto single registers. If the history is linearizable, so is
 * the projection, in which a violation is much easier to find.
 */
final class PerRegisterCheck {
  /** Stands for an absent key, so that a compare-and-set can expect it. */
  private static final String ABSENT = "nothing";

  private PerRegisterCheck() {}

  /** Returns a violation that a single register shows. */
  static Optional<Finding> violation(
      MultiRegisterModel model, List<Operation> history, ModelWithOwnLinearizer.Search search) {
    Map<Object, List<Operation>> registers = new LinkedHashMap<>();
    for (Operation operation : history) {
      Transaction transaction =
          operation.outcome() instanceof Outcome.Ok<?>(Transaction result)
              ? result
              : (Transaction) operation.operation();
      transaction.steps().stream()
          .collect(Collectors.groupingBy(MicroOp::key, LinkedHashMap::new, Collectors.toList()))
          .forEach((key, steps) ->
              registers
                  .computeIfAbsent(key, absent -> new ArrayList<>())
                  .add(project(operation, steps)));
    }
    for (Map.Entry<Object, List<Operation>> register : registers.entrySet()) {
      String initial = text(model.valueOf(model.initial(), register.getKey()));
      HistoryReport report = search.run(new KvModel(Optional.of(initial)), register.getValue());
      if (report.verdict() != Verdict.PASS) {
        return report.findings().stream()
            .findFirst()
            .map(finding -> HistoryOperationHelpers.restore(finding, history, ""));
      }
    }
    return Optional.empty();
  }

  /** Reduces the steps on one key to the value that they found and the one that they left. */
  private static Operation project(Operation operation, List<MicroOp> steps) {
    String key = steps.getFirst().key().toString();
    Optional<String> found =
        HistoryOperationHelpers.isOk(operation) && steps.getFirst() instanceof MicroOp.Read read
            ? Optional.of(text(read.values()))
            : Optional.empty();
    for (MicroOp step : steps.reversed()) {
      if (step instanceof MicroOp.Write write) {
        String left = write.value().toString();
        return found.isPresent()
            ? derive(
                operation,
                new KvOperation.CompareAndSet(key, found.get(), left),
                new KvResult.Swapped(true))
            : derive(operation, new KvOperation.Put(key, left), new KvResult.Written());
      }
    }
    return derive(operation, new KvOperation.Get(key), new KvResult.Found(found));
  }

  private static Operation derive(Operation from, Record request, KvResult result) {
    return HistoryOperationHelpers.derive(
        from,
        request,
        HistoryOperationHelpers.isOk(from) ? new Outcome.Ok<>(result) : from.outcome());
  }

  /** Different values may have the same text, which can hide a violation but not cause one. */
  private static String text(List<?> value) {
    return value.isEmpty() ? ABSENT : value.getFirst().toString();
  }
}
