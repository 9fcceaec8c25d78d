package dev.faultline.consistency;

import dev.faultline.consistency.SequentialOrderPrefix.Task;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Guesses that steer a {@link SequentialOrderSearch}. With them, an order that is found is still an
 * order, but finding none proves nothing.
 */
final class SequentialOrderHeuristics {
  /** How many neighbouring writes are considered for explaining a mismatch. */
  private static final int WINDOW = 256;

  private final SequentialOrderPrefix schedule;
  private final boolean realTime;
  private final ConsistencySearchBudget budget;
  private final Map<Integer, ReadAccess> mismatches = new HashMap<>();

  /**
   * Creates hints that make compare-and-sets mismatch where they did.
   *
   * @param realTime whether to guess that writes take effect in real-time order, as they do where a
   *     leader orders them and only reads are stale
   */
  SequentialOrderHeuristics(
      SequentialOrderPrefix schedule, boolean realTime, ConsistencySearchBudget budget) {
    this.schedule = schedule;
    this.realTime = realTime;
    this.budget = budget;
    schedule.readsFrom.history.mismatches.forEach(
        query -> mismatches.put(query.event().index(), query));
  }

  /** Makes a write wait for the unscheduled task that completed first. */
  @Nullable SequentialOrderConstraint realTimeWait(Task task, Task oldest) {
    return realTime && !task.writes.isEmpty() && oldest.event.completed() < task.event.invoked()
        ? new SequentialOrderConstraint.Hint(List.of(oldest), List.of())
        : null;
  }

  /** Makes a compare-and-set that did not match wait for another write, while it would match. */
  @Nullable SequentialOrderConstraint mismatchWait(Task task) {
    ReadAccess mismatch = mismatches.get(task.event.index());
    if (mismatch == null || !matches(mismatch)) {
      return null;
    }
    SequentialOrderPrefix.Key key = schedule.key(mismatch.key());
    int invoked =
        BinarySearch.countWhile(
            key.writers, writer -> writer.event.invoked() <= task.event.completed());
    int end = realTime ? invoked : Math.min(key.writers.size(), invoked + WINDOW);
    List<Task> writers =
        key.writers.subList(Math.max(0, invoked - WINDOW), end).stream()
            .filter(writer -> !writer.isScheduled() && canTakeEffect(writer))
            .toList();
    return new SequentialOrderConstraint.Hint(writers, choicesBehind(key.current, task));
  }

  private boolean canTakeEffect(Task writer) {
    return schedule.readsFrom.tookEffect(writer.event)
        || schedule.readsFrom.history.readsOf(writer.event).stream().allMatch(this::matches);
  }

  private boolean matches(ReadAccess query) {
    budget.spend(query.candidates().all().size());
    return query.candidates().all().stream()
        .anyMatch(sources -> schedule.holds(query.key(), sources));
  }

  /** Returns the choices that made a version the one that a task finds. */
  private List<SequentialOrderConstraint.Before> choicesBehind(
      SequentialOrderPrefix.Version current, Task task) {
    List<SequentialOrderConstraint.Before> choices = new ArrayList<>();
    Task writer = current.writer;
    if (writer != null) {
      addUnlessForced(writer, task, choices);
      SequentialOrderPrefix.Version older = current.overwritten;
      for (int i = 0; i < WINDOW && older != null && older.writer != null; i++) {
        addUnlessForced(older.writer, writer, choices);
        older = older.overwritten;
      }
    }
    return choices;
  }

  private void addUnlessForced(
      Task first, Task second, List<SequentialOrderConstraint.Before> choices) {
    boolean forced =
        (realTime && !second.writes.isEmpty())
            ? first.event.precedesInRealTime(second.event)
            : first.event.precedesInSession(second.event);
    if (!forced) {
      choices.add(new SequentialOrderConstraint.Before(first, second));
    }
  }
}
