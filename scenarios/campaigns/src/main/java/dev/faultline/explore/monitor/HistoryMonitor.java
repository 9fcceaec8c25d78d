package dev.faultline.explore.monitor;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.consistency.ConsistencyChecker;
import dev.faultline.explore.model.OperationFact;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.trace.Fact;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the consistency models whenever an operation ends. Open ones have an unknown outcome. */
final class HistoryMonitor implements Monitor {
  @IgnoredInStateHash private final List<Validation> models;

  /** The history without its times: only which operations ended before another began matters. */
  private final SortedMap<NodeId, List<Call>> calls = new TreeMap<>();

  private final SortedMap<NodeId, Integer> completed = new TreeMap<>();
  @IgnoredInStateHash private final List<Operation> history = new ArrayList<>();
  @IgnoredInStateHash private long time;
  @IgnoredInStateHash private boolean hasNewOutcome;

  /**
   * @param predecessors how many operations each client had completed when it began
   */
  private record Call(SortedMap<NodeId, Integer> predecessors, Optional<Outcome<?>> outcome) {}

  HistoryMonitor(List<Validation> models) {
    this.models = models;
  }

  @Override
  public boolean observes(Fact fact) {
    return fact instanceof OperationFact;
  }

  @Override
  public void on(Fact fact, NodeId client, long event) {
    time++;
    List<Call> own = calls.computeIfAbsent(client, first -> new ArrayList<>());
    switch ((OperationFact) fact) {
      case OperationFact.Invoked(Object operation) -> {
        own.add(new Call(new TreeMap<>(completed), Optional.empty()));
        history.add(
            new Operation(
                history.size() + 1L,
                client,
                process(client),
                (Record) operation,
                new Outcome.Unknown<>(),
                time,
                time,
                time));
      }
      case OperationFact.Completed(Outcome<?> outcome) -> {
        own.add(new Call(own.removeLast().predecessors(), Optional.of(outcome)));
        completed.merge(client, 1, Integer::sum);
        Operation open = last(client).orElseThrow();
        history.set(history.indexOf(open), ended(open, outcome, time));
        hasNewOutcome = true;
      }
    }
  }

  /** A client gets a new process after an unknown outcome. */
  private long process(NodeId client) {
    return last(client)
        .filter(before -> !(before.outcome() instanceof Outcome.Unknown))
        .map(Operation::process)
        .orElse((long) history.size());
  }

  private Optional<Operation> last(NodeId client) {
    return history.reversed().stream().filter(each -> each.client().equals(client)).findFirst();
  }

  private static Operation ended(Operation open, Outcome<?> outcome, long time) {
    return new Operation(
        open.id(),
        open.client(),
        open.process(),
        open.operation(),
        outcome,
        open.intended(),
        open.invoked(),
        time);
  }

  @Override
  public Optional<String> judge(SearchCoverage coverage) {
    if (!hasNewOutcome) {
      return Optional.empty();
    }
    long end = time + 1;
    List<Operation> operations =
        history.stream()
            .map(each ->
                each.completed() == each.invoked() ? ended(each, each.outcome(), end) : each)
            .toList();
    for (Validation model : models) {
      Validation.Judgement judgement = model.judge(new Ending(operations, end, end, 0, 0));
      if (judgement.verdict() == Verdict.VIOLATION) {
        return Optional.of(judgement.violation().map(Violation::check).orElse(model.name()));
      } else if (judgement.verdict() == Verdict.PASS) {
        coverage.noteEvaluated(model.name());
      } else if (judgement.evaluations() > 0
          && !judgement.why().equals(Optional.of(ConsistencyChecker.NO_READ))) {
        coverage.noteUndecided(model.name(), judgement.why().orElse("gave up"));
      }
    }
    return Optional.empty();
  }
}
