package dev.faultline.histories.model;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.Access;
import dev.faultline.consistency.ReadWriteModel;
import dev.faultline.histories.model.CounterOperation.Add;
import dev.faultline.histories.model.CounterOperation.Count;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;
import java.util.Optional;

/** The sequential model of a counter whose additions return nothing. */
public record CounterModel(Long initial)
    implements ModelWithOwnLinearizer<Long, CounterOperation, Record>,
        ReadWriteModel<Long, CounterOperation, Record> {
  @Override
  public Optional<Long> step(Long state, CounterOperation operation, Record result) {
    return result instanceof Count(long value) && value != state
        ? Optional.empty()
        : Optional.of(stepUnseen(state, operation));
  }

  @Override
  public Long stepUnseen(Long state, CounterOperation operation) {
    return operation instanceof Add(long delta) ? state + delta : state;
  }

  @Override
  public Object partition(CounterOperation operation) {
    return "counter";
  }

  @Override
  public Effect<Long> effect(CounterOperation operation, Optional<Record> result) {
    return operation instanceof Add
        ? ModelWithOwnLinearizer.super.effect(operation, result)
        : new Effect.Nothing<>();
  }

  @Override
  public List<Access> accesses(CounterOperation operation, Optional<Record> result) {
    String key = "the counter";
    if (operation instanceof Add(long delta)) {
      return List.of(new Access.Increment(key, delta));
    }
    return result.orElse(null) instanceof Count(long value)
        ? List.of(new Access.ReadCounter(key, value))
        : List.of();
  }

  @Override
  public Object initialValue(Object key) {
    return initial;
  }

  @Override
  public String describe(CounterOperation operation, Optional<Record> result) {
    if (operation instanceof Add(long delta)) {
      return (result.isPresent() ? "added " : "asked to add ") + delta;
    }
    return result.orElse(null) instanceof Count(long value)
        ? "read " + value
        : "asked for the counter";
  }

  @Override
  public HistoryReport check(List<Operation> history, Search search) {
    List<Operation> operations =
        history.stream()
            .filter(each -> HistoryOperationHelpers.mayMatter(each, CounterOperation.Read.class))
            .toList();
    if (mayOverflow(operations)) {
      return search.run(this, operations);
    }
    Optional<HistoryReport> greedy = new CounterLinearizer(this, operations).check();
    return greedy
        .filter(report -> report.verdict() == Verdict.PASS)
        .or(() ->
            CounterBoundsChecker.violation(this, operations)
                .map(finding ->
                    HistoryOperationHelpers.report(operations.size(), Optional.of(finding))))
        .or(() -> greedy)
        .orElseGet(() -> search.run(this, operations));
  }

  /** Returns whether a sum could wrap around, which only the search allows for. */
  private boolean mayOverflow(List<Operation> operations) {
    double added = operations.stream().mapToDouble(each -> Math.abs((double) delta(each))).sum();
    double read =
        operations.stream().mapToDouble(each -> Math.abs((double) count(each))).max().orElse(0);
    return Math.abs((double) initial) + added + read > 0x1p61;
  }

  /** Returns what an operation adds; 0 for a read. */
  static long delta(Operation operation) {
    return operation.operation() instanceof Add(long delta) ? delta : 0;
  }

  /** Returns what an operation read; 0 for an addition. */
  static long count(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok<?>(Count(long value)) ? value : 0;
  }
}
