package dev.faultline.consistency;

import dev.faultline.consistency.SequentialOrderPrefix.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a sequential order, given the sources of the reads. This is still NP-complete
 * (Gibbons and Korach, "Testing Shared Memories", 1997), as the order of the writes is unknown.
 *
 * <p>Tasks are scheduled by completion time, each after those that it waits for. A deadlock rests
 * on a few choices of which write came first. As in conflict-driven clause learning, the search
 * remembers them as a nogood and jumps back to the last. A deadlock without choices is a violation.
 */
final class SequentialOrderSearch {
  private static final int ENTRY_BYTES = 48;

  private final SequentialOrderPrefix schedule;
  private final @Nullable SequentialOrderHeuristics hints;
  private final ConsistencySearchBudget budget;
  private final Map<Task, List<SequentialOrderConstraint.Nogood>> nogoods = new HashMap<>();

  /** The tasks that must be scheduled, by completion; those before {@link #oldest} are. */
  private final List<Task> agenda;

  private int oldest;

  // The blocked tasks in depth-first order, their waits, and their indexes in these lists.
  private final List<Task> blocked = new ArrayList<>();
  private final List<SequentialOrderConstraint> waits = new ArrayList<>();
  private final Map<Task, Integer> depths = new HashMap<>();

  SequentialOrderSearch(
      SequentialOrderPrefix schedule,
      @Nullable SequentialOrderHeuristics hints,
      ConsistencySearchBudget budget) {
    this.schedule = schedule;
    this.hints = hints;
    this.budget = budget;
    agenda =
        schedule.tasks.stream()
            .filter(task -> schedule.readsFrom.tookEffect(task.event))
            .sorted(Comparator.comparing(task -> task.event, HistoryEvent.BY_COMPLETION))
            .toList();
  }

  /** Completes the schedule, or returns the proof that this is impossible. */
  Optional<SequentialOrderConstraint.Nogood> run() {
    while (oldest < agenda.size()) {
      if (agenda.get(oldest).isScheduled()) {
        oldest++;
      } else if (blocked.isEmpty()) {
        attempt(agenda.get(oldest));
      } else {
        SequentialOrderConstraint.Nogood deadlock = followWaits();
        if (deadlock != null) {
          if (deadlock.choices.isEmpty()) {
            return Optional.of(deadlock);
          }
          learn(deadlock);
        }
      }
    }
    return Optional.empty();
  }

  Optional<HistoryEvent> oldestUnscheduled() {
    return agenda.stream().skip(oldest).findFirst().map(task -> task.event);
  }

  private void attempt(Task task) {
    budget.spend(1);
    SequentialOrderConstraint wait =
        hints == null ? null : hints.realTimeWait(task, agenda.get(oldest));
    wait = wait != null ? wait : schedule.waitOf(task);
    wait = wait != null ? wait : learnedWait(task);
    wait = wait != null || hints == null ? wait : hints.mismatchWait(task);
    if (wait == null) {
      schedule.add(task);
    } else {
      depths.put(task, blocked.size());
      blocked.add(task);
      waits.add(wait);
    }
  }

  /** Attempts one more task, unless the last blocked tasks wait only for each other. */
  private SequentialOrderConstraint.@Nullable Nogood followWaits() {
    int lowest = blocked.size() - 1;
    for (int depth = lowest; depth >= lowest; depth--) {
      for (Task target : waits.get(depth).targets()) {
        budget.spend(1);
        Integer targetDepth = depths.get(target);
        if (targetDepth == null) {
          attempt(target.isScheduled() ? unblockFrom(depth) : target);
          return null;
        }
        lowest = Math.min(lowest, targetDepth);
      }
    }
    return new SequentialOrderConstraint.Nogood(waits.subList(lowest, waits.size()));
  }

  /** Forgets the waits from a depth on, and returns the task at that depth. */
  private Task unblockFrom(int depth) {
    Task task = blocked.get(depth);
    while (blocked.size() > depth) {
      depths.remove(blocked.removeLast());
      waits.removeLast();
    }
    return task;
  }

  private void learn(SequentialOrderConstraint.Nogood nogood) {
    budget.allocate((long) ENTRY_BYTES * (nogood.choices.size() + nogood.deadlock.size()));
    List<Task> firsts =
        nogood.choices.stream().map(SequentialOrderConstraint.Before::first).distinct().toList();
    firsts.forEach(task -> nogoods.computeIfAbsent(task, absent -> new ArrayList<>()).add(nogood));
    unblockFrom(0);
    Task last = Collections.max(firsts, Comparator.comparingInt(task -> task.position));
    while (last.isScheduled()) {
      HistoryEvent undone = schedule.removeLast().event;
      while (oldest > 0
          && HistoryEvent.BY_COMPLETION.compare(agenda.get(oldest - 1).event, undone) >= 0) {
        oldest--;
      }
    }
  }

  private @Nullable SequentialOrderConstraint learnedWait(Task task) {
    for (SequentialOrderConstraint.Nogood nogood :
        nogoods.getOrDefault(task, List.of()).reversed()) {
      if (wouldComplete(task, nogood)) {
        return new SequentialOrderConstraint.Learned(
            nogood.choices.stream()
                .filter(choice -> !choice.holds())
                .map(SequentialOrderConstraint.Before::second)
                .toList(),
            nogood.choices.stream().filter(SequentialOrderConstraint.Before::holds).toList(),
            nogood);
      }
    }
    return null;
  }

  private boolean wouldComplete(Task task, SequentialOrderConstraint.Nogood nogood) {
    for (SequentialOrderConstraint.Before choice : nogood.choices) {
      budget.spend(1);
      if (choice.first().equals(task) ? choice.second().isScheduled() : !choice.holds()) {
        return false;
      }
    }
    return true;
  }
}
