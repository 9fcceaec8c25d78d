package dev.faultline.protocols.mapreduce.master;

import dev.faultline.protocols.mapreduce.OutputLocation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A master's state of a task. */
final class TaskState {
  final int id;
  final StageState stage;
  final int partition;
  final List<TaskAttemptState> running = new ArrayList<>(2);

  /** Whether the task is incomplete and the job's output depends on it. */
  boolean needed;

  boolean complete;

  /** The worker that has the output; null if the task is incomplete or its output is committed. */
  @Nullable WorkerState holder;

  /** The one running attempt that may commit. */
  @Nullable TaskAttemptState committer;

  TaskQueue.@Nullable Entry queued;
  int attempts;
  int failures;

  /** The failed fetches of the current output. */
  int fetchFailures;

  TaskState(StageState stage, int partition) {
    this.id = stage.plan.firstTask() + partition;
    this.stage = stage;
    this.partition = partition;
  }

  @Nullable TaskAttemptState runningAttempt(int number) {
    for (TaskAttemptState attempt : running) {
      if (attempt.id.number() == number) {
        return attempt;
      }
    }
    return null;
  }

  /** Returns whether all tasks that it reads are complete. */
  boolean hasInput() {
    if (stage.shuffles()) {
      return !stage.isEarly();
    }
    for (StageState parent : stage.parents) {
      if (!parent.task(partition).complete) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the log of the locations of the outputs that it reads. Only that of a shuffle grows.
   */
  List<OutputLocation> inputLocations() {
    return switch (stage.plan.dependency()) {
      case INPUT -> List.of();
      case NARROW ->
          stage.parents.stream().map(parent -> parent.task(partition).location()).toList();
      case SHUFFLE -> stage.inputLocations;
    };
  }

  OutputLocation location() {
    return new OutputLocation(id, holder == null ? OutputLocation.LOST : holder.index);
  }
}
