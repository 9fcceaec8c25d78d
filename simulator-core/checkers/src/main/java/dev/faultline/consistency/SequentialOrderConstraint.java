package dev.faultline.consistency;

import dev.faultline.consistency.SequentialOrderPrefix.Task;
import dev.faultline.consistency.SequentialOrderPrefix.Use;
import java.util.List;

/** Why a task cannot be scheduled yet: given the premises, one of the targets must precede it. */
sealed interface SequentialOrderConstraint {
  List<Task> targets();

  default List<Before> premises() {
    return List.of();
  }

  /** The choice to schedule one task before another. */
  record Before(Task first, Task second) {
    boolean holds() {
      return first.isScheduled() && (!second.isScheduled() || first.position < second.position);
    }
  }

  /** Choices that cannot all be made, and the waits that then form a deadlock. */
  final class Nogood {
    final List<Before> choices;
    final List<SequentialOrderConstraint> deadlock;

    Nogood(List<SequentialOrderConstraint> deadlock) {
      this.deadlock = List.copyOf(deadlock);
      choices = deadlock.stream().flatMap(wait -> wait.premises().stream()).distinct().toList();
    }
  }

  /** A task waits for an earlier one of its session. */
  record Session(Task task, Task earlier) implements SequentialOrderConstraint {
    @Override
    public List<Task> targets() {
      return List.of(earlier);
    }
  }

  /** A task waits for the writer of a version that it needs. */
  record Source(Use use, Task writer) implements SequentialOrderConstraint {
    @Override
    public List<Task> targets() {
      return List.of(writer);
    }
  }

  /** A write waits for a task that needs the version which it would replace. */
  record Reader(Task task, Use use) implements SequentialOrderConstraint {
    @Override
    public List<Task> targets() {
      return List.of(use.task());
    }

    @Override
    public List<Before> premises() {
      Task writer = use.version().writer;
      return writer == null || writer.event.precedesInSession(task.event)
          ? List.of()
          : List.of(new Before(writer, task));
    }
  }

  /** Scheduling the task now would complete a nogood. */
  record Learned(List<Task> targets, List<Before> premises, Nogood nogood)
      implements SequentialOrderConstraint {}

  /** A {@linkplain SequentialOrderHeuristics hint}, which proves nothing. */
  record Hint(List<Task> targets, List<Before> premises) implements SequentialOrderConstraint {}
}
