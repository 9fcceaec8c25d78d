package dev.faultline.protocols.mapreduce.master;

import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceRules;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.speculation.Speculator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the task for a free slot, and the attempts that must give up theirs. */
final class TaskScheduler {
  private static final List<TaskLocality> NEAREST_FIRST =
      List.of(TaskLocality.NODE_LOCAL, TaskLocality.RACK_LOCAL, TaskLocality.OFF_RACK);

  private final MapReduceRules rules;
  private final HadoopConfig hadoop;
  private final TaskGraph graph;
  private final WorkerRegistry workers;
  private final Speculator speculator;
  private final long localityWaitNanos;

  /** After this time, a runnable task has been offered every free slot. */
  private final long starvationNanos;

  TaskScheduler(
      MapReduceClusterSetup cluster,
      TaskGraph graph,
      WorkerRegistry workers,
      Speculator speculator) {
    this.rules = cluster.rules();
    this.hadoop = cluster.hadoop();
    this.graph = graph;
    this.workers = workers;
    this.speculator = speculator;
    this.localityWaitNanos = cluster.config().localityWait().toNanos();
    this.starvationNanos = 2 * (localityWaitNanos + cluster.config().heartbeatInterval().toNanos());
  }

  /**
   * Returns the task for a free slot. If it is running already, the slot is for a backup.
   *
   * @param mayShuffle whether it may be a task that reads a shuffle
   */
  @Nullable TaskState choose(int worker, boolean mayShuffle, long now) {
    TaskState task = mayShuffle ? earlyTask(worker, now) : null;
    if (task == null) {
      task = runnableTask(worker, mayShuffle, now);
    }
    return task != null ? task : straggler(worker, mayShuffle, now);
  }

  private @Nullable TaskState earlyTask(int worker, long now) {
    for (StageState stage : graph.stages()) {
      if (stage.isEarly() && stage.queue.size() > 0 && mayStartEarly(stage)) {
        return nearestTask(stage, worker, now);
      }
    }
    return null;
  }

  /**
   * While other tasks wait, the slots for early attempts grow with the completed share of their
   * input.
   */
  private boolean mayStartEarly(StageState stage) {
    if (stage.completeInputs < rules.slowStartThreshold(hadoop, stage.inputs)) {
      return false;
    }
    int earlyAttempts = 0;
    double share = 1;
    for (StageState other : graph.stages()) {
      if (other.isEarly()) {
        earlyAttempts += other.running.size();
      } else if (other.queue.size() > 0) {
        share = (double) stage.completeInputs / stage.inputs;
      }
    }
    return earlyAttempts < rules.earlySlots(hadoop, share, workers.slots());
  }

  private @Nullable TaskState runnableTask(int worker, boolean mayShuffle, long now) {
    for (StageState stage : graph.stages()) {
      if (stage.queue.size() > 0 && isEligible(stage, mayShuffle)) {
        TaskState task = nearestTask(stage, worker, now);
        if (task != null) {
          return task;
        }
      }
    }
    return null;
  }

  /** As in Hadoop, a task that has failed goes first and anywhere. */
  private @Nullable TaskState nearestTask(StageState stage, int worker, long now) {
    TaskQueue.Entry failed = stage.queue.oldestFailed();
    if (failed != null) {
      return failed.task;
    }
    for (TaskLocality locality :
        stage.shuffles() ? List.of(TaskLocality.NO_PREFERENCE) : NEAREST_FIRST) {
      TaskQueue.Entry entry = stage.queue.oldest(locality, worker);
      if (entry != null && rules.mayRunAt(locality, now - entry.since, localityWaitNanos)) {
        return entry.task;
      }
    }
    return null;
  }

  private @Nullable TaskState straggler(int worker, boolean mayShuffle, long now) {
    for (StageState stage : graph.stages()) {
      if (stage.queue.size() == 0 && isEligible(stage, mayShuffle)) {
        int task = speculator.chooseBackup(stage.plan, worker, now);
        if (task != Speculator.NONE && graph.task(task).hasInput()) {
          return graph.task(task);
        }
      }
    }
    return null;
  }

  private static boolean isEligible(StageState stage, boolean mayShuffle) {
    return !stage.shuffles() || (mayShuffle && !stage.isEarly());
  }

  /**
   * Returns the youngest of the attempts that wait for input beyond the ramp-up limit, one for each
   * starving task. Reduces could otherwise hold every slot while they wait for a lost map.
   */
  List<TaskAttemptState> toPreempt(long now) {
    int starving = 0;
    List<TaskAttemptState> waiting = new ArrayList<>();
    for (StageState stage : graph.stages()) {
      TaskQueue.Entry oldest = stage.queue.oldest();
      if (stage.isEarly()) {
        stage.running.stream().filter(TaskAttemptState::isReading).forEach(waiting::add);
      } else if (oldest != null && now - oldest.since >= starvationNanos) {
        starving += stage.queue.size();
      }
    }
    int excess = waiting.size() - rules.earlySlots(hadoop, 1, workers.slots());
    return waiting.reversed().subList(0, Math.clamp(Math.min(excess, starving), 0, waiting.size()));
  }
}
