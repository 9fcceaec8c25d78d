package dev.faultline.protocols.mapreduce.master;

import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.protocols.mapreduce.OutputLocation;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** A master's state of a stage. */
final class StageState {
  final Stage plan;
  final List<StageState> parents;
  final List<StageState> children = new ArrayList<>();
  final List<TaskState> tasks = new ArrayList<>();
  final TaskQueue queue;

  /** In the order in which they were scheduled. */
  final SequencedSet<TaskAttemptState> running = new LinkedHashSet<>();

  /** For a shuffle: every change of the location of a parent's output. */
  final List<OutputLocation> inputLocations = new ArrayList<>();

  /** The number of tasks of all parents. */
  final int inputs;

  int completeInputs;
  int completeTasks;
  int neededTasks;

  StageState(Stage plan, List<StageState> parents, RackTopology racks) {
    this.plan = plan;
    this.parents = parents;
    this.queue = new TaskQueue(racks);
    this.inputs = plan.parents().stream().mapToInt(Stage::tasks).sum();
    for (int partition = 0; partition < plan.tasks(); partition++) {
      tasks.add(new TaskState(this, partition));
    }
  }

  TaskState task(int partition) {
    return tasks.get(partition);
  }

  boolean shuffles() {
    return plan.dependency() == StageDependency.SHUFFLE;
  }

  /**
   * Returns whether it reads a shuffle that is incomplete, so that a new attempt could not finish
   * yet.
   */
  boolean isEarly() {
    return shuffles() && completeInputs < inputs;
  }

  record View(String name, int queuedTasks, int runningAttempts, int completeTasks) {}

  View view() {
    return new View(plan.name(), queue.size(), running.size(), completeTasks);
  }
}
