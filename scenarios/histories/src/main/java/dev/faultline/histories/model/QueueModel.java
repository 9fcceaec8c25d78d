package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.ModelWithOwnLinearizer;
import dev.faultline.check.Verdict;
import dev.faultline.histories.model.QueueOperation.Drain;
import dev.faultline.histories.model.QueueOperation.Enqueue;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The sequential model of a queue. Its steps are enqueues and dequeues: {@link #check} splits each
 * drain into dequeues.
 *
 * @param fifo whether a dequeue returns the oldest element, and not just any
 * @param initialElements the oldest first
 */
public record QueueModel(boolean fifo, List<?> initialElements)
    implements ModelWithOwnLinearizer<QueueModel.State, QueueOperation, Record> {
  /**
   * The contents of a queue.
   *
   * @param removable how many dequeues of unknown outcome may still remove an element of an
   *     unordered queue. Which elements they remove is decided when the queue is found empty
   */
  public record State(List<?> elements, int removable) {}

  @Override
  public State initial() {
    return new State(initialElements, 0);
  }

  @Override
  public Optional<State> step(State state, QueueOperation operation, Record result) {
    if (!(result instanceof Elements(List<?> values))) {
      return Optional.of(stepUnseen(state, operation));
    }
    if (values.isEmpty()) {
      int removable = state.removable() - state.elements().size();
      return removable < 0 ? Optional.empty() : Optional.of(new State(List.of(), removable));
    }
    int index = state.elements().indexOf(values.getFirst());
    return index < 0 || (fifo && index > 0) ? Optional.empty() : Optional.of(without(state, index));
  }

  @Override
  public State stepUnseen(State state, QueueOperation operation) {
    if (operation instanceof Enqueue(Object element)) {
      List<Object> after = new ArrayList<>(state.elements());
      after.add(element);
      if (!fifo) {
        after.sort(Comparator.comparing(Object::toString));
      }
      return new State(after, state.removable());
    }
    if (!fifo) {
      return new State(state.elements(), state.removable() + 1);
    }
    return state.elements().isEmpty() ? state : without(state, 0);
  }

  private static State without(State state, int index) {
    List<Object> after = new ArrayList<>(state.elements());
    after.remove(index);
    return new State(after, state.removable());
  }

  @Override
  public Object partition(QueueOperation operation) {
    return "queue";
  }

  @Override
  public long words(State state) {
    return 8L + state.elements().size();
  }

  @Override
  public String describe(QueueOperation operation, Optional<Record> result) {
    if (operation instanceof Enqueue(Object element)) {
      return (result.isPresent() ? "enqueued " : "asked to enqueue ") + element;
    }
    if (!(result.orElse(null) instanceof Elements taken)) {
      return operation instanceof Drain ? "asked to drain the queue" : "asked to dequeue";
    }
    if (taken.values().isEmpty()) {
      return "found the queue empty";
    }
    return operation instanceof Drain
        ? "drained " + taken.describe()
        : "dequeued " + taken.values().getFirst();
  }

  @Override
  public HistoryReport check(List<Operation> history, Search search) {
    QueueHistory split = new QueueHistory(history, initialElements.size());
    HistoryReport report =
        checkDirectly(split).orElseGet(() -> search.run(this, split.operations()));
    return new HistoryReport(
        report.model(),
        report.verdict(),
        history.stream().filter(each -> !HistoryOperationHelpers.isFailed(each)).count(),
        report.reason(),
        report.anomalyTypes(),
        report.findings().stream()
            .map(finding -> HistoryOperationHelpers.restore(finding, history, ""))
            .toList(),
        report.allowed(),
        report.ruledOut(),
        report.verdict() == Verdict.PASS ? warnings(split) : List.of());
  }

  @Override
  public List<Operation> atomicParts(List<Operation> history) {
    int unreturned =
        initialElements.size()
            + history.stream()
                .mapToInt(each ->
                    each.operation() instanceof Enqueue
                        ? 1
                        : -HistoryOperationHelpers.elements(each).size())
                .sum();
    // One by one: without real time, an early drain of unknown outcome cannot replace a later one.
    return history.stream()
        .flatMap(each -> new QueueHistory(List.of(each), unreturned).operations().stream())
        .toList();
  }

  private Optional<HistoryReport> checkDirectly(QueueHistory history) {
    if (!initialElements.isEmpty() || !history.hasUniqueElements()) {
      return Optional.empty();
    }
    Optional<Finding> finding = new QueueAnomalyFinder(this, history).find();
    return finding.isPresent() || new QueueLinearizer(fifo, history).succeeds()
        ? Optional.of(HistoryOperationHelpers.report(history.size(), finding))
        : Optional.empty();
  }

  /** Warns of the elements that Jepsen's {@code total-queue} would report as lost. */
  private static List<String> warnings(QueueHistory history) {
    long missing =
        history.hasUniqueElements()
            ? history.acknowledged().filter(history::isUnreturned).count()
            : 0;
    return missing == 0
        ? List.of()
        : List.of(
            "No dequeue returned "
                + missing
                + " of the acknowledged elements; each may still be in the queue, or have gone to a dequeue of unknown outcome.");
  }
}
