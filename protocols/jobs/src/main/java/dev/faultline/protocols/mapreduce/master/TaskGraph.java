package dev.faultline.protocols.mapreduce.master;

import dev.faultline.node.Context;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.protocols.blocks.LocatedBlock;
import dev.faultline.protocols.blocks.placement.RackTopology;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.OutputLocation;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.job.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of a job and their lineage. It queues exactly the tasks on which the missing output
 * depends.
 */
final class TaskGraph {
  private final Context<?> context;
  private final BlockStoreClusterSetup storage;
  private final RackTopology racks;
  private final List<LocatedBlock> input;
  private final List<StageState> stages = new ArrayList<>();
  private final List<TaskState> tasks = new ArrayList<>();

  TaskGraph(Context<?> context, MapReduceClusterSetup cluster, List<LocatedBlock> input) {
    this.context = context;
    this.storage = cluster.storage();
    this.racks = storage.layout(context).policy().racks();
    this.input = input;
    for (Stage plan : cluster.plan().stages()) {
      StageState stage =
          new StageState(
              plan,
              plan.parents().stream().map(parent -> stages.get(parent.index())).toList(),
              racks);
      stage.parents.forEach(parent -> parent.children.add(stage));
      stages.add(stage);
      tasks.addAll(stage.tasks);
    }
  }

  List<StageState> stages() {
    return stages;
  }

  StageState output() {
    return stages.getLast();
  }

  TaskState task(int id) {
    return tasks.get(id);
  }

  /**
   * Queues the first tasks. Those that were recovered before, and what only they read, do not run.
   */
  void start() {
    output().tasks.forEach(this::require);
  }

  private void require(TaskState task) {
    if (task.complete || task.needed) {
      return;
    }
    task.needed = true;
    boolean firstOfStage = task.stage.neededTasks++ == 0;
    for (StageState parent : task.stage.parents) {
      if (!task.stage.shuffles()) {
        require(parent.task(task.partition));
      } else if (firstOfStage) {
        parent.tasks.forEach(this::require);
      }
    }
    updateQueue(task);
  }

  /** Records a task's output, which is on a worker or else committed. */
  void complete(TaskState task, @Nullable WorkerState holder) {
    if (task.needed) {
      task.needed = false;
      task.stage.neededTasks--;
    }
    task.complete = true;
    task.holder = holder;
    task.fetchFailures = 0;
    if (holder != null) {
      holder.outputs.add(task);
    }
    updateQueue(task);
    propagate(task, 1);
  }

  /** Forgets a task's output, and runs the task again if a needed task reads it. */
  void loseOutput(TaskState task) {
    Objects.requireNonNull(task.holder).outputs.remove(task);
    task.complete = false;
    task.holder = null;
    propagate(task, -1);
    for (StageState child : task.stage.children) {
      if (child.shuffles() ? child.neededTasks > 0 : child.task(task.partition).needed) {
        require(task);
      }
    }
  }

  private void propagate(TaskState task, int change) {
    task.stage.completeTasks += change;
    for (StageState child : task.stage.children) {
      child.completeInputs += change;
      if (child.shuffles()) {
        child.inputLocations.add(task.location());
      } else {
        updateQueue(child.task(task.partition));
      }
    }
  }

  /**
   * Queues or dequeues a task after a change. One that reads a shuffle may start before its input
   * is complete.
   */
  void updateQueue(TaskState task) {
    boolean waits =
        task.needed && task.running.isEmpty() && (task.stage.shuffles() || task.hasInput());
    if (waits && task.queued == null) {
      task.stage.queue.add(task, preferredWorkers(task), context.nanoTime());
    } else if (!waits && task.queued != null) {
      task.stage.queue.remove(task);
    }
  }

  /** Returns the attempts that read a task's output and still lack input. */
  List<TaskAttemptState> readers(TaskState task) {
    return task.stage.children.stream()
        .flatMap(child ->
            (child.shuffles() ? child.running : child.task(task.partition).running).stream())
        .filter(TaskAttemptState::isReading)
        .toList();
  }

  Optional<LocatedBlock> block(TaskState task) {
    return task.stage.parents.isEmpty() ? Optional.of(input.get(task.partition)) : Optional.empty();
  }

  TaskLocality locality(TaskState task, int worker) {
    TaskLocality nearest =
        task.stage.shuffles() ? TaskLocality.NO_PREFERENCE : TaskLocality.OFF_RACK;
    for (int preferred : preferredWorkers(task)) {
      if (preferred == worker) {
        return TaskLocality.NODE_LOCAL;
      }
      if (racks.sameRack(preferred, worker)) {
        nearest = TaskLocality.RACK_LOCAL;
      }
    }
    return nearest;
  }

  private int[] preferredWorkers(TaskState task) {
    return switch (task.stage.plan.dependency()) {
      case INPUT ->
          input.get(task.partition).locations().stream().mapToInt(storage::indexOf).toArray();
      case NARROW -> task.inputLocations().stream().mapToInt(OutputLocation::worker).toArray();
      case SHUFFLE -> new int[0];
    };
  }
}
