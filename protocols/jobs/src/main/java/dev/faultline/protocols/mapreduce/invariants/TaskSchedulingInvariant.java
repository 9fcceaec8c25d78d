package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.SlotLeftFree;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.StageView;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.trace.Fact;
import org.jspecify.annotations.Nullable;

/**
 * Needed tasks get the free slots, failed ones first, and reduces keep to slow start and ramp-up.
 */
final class TaskSchedulingInvariant implements JobMasterDecisionCheck {
  /** Absorbs the rounding of a share times a count. */
  private static final double EPSILON = 1e-9;

  private final MapReduceClusterSetup cluster;

  TaskSchedulingInvariant(MapReduceClusterSetup cluster) {
    this.cluster = cluster;
  }

  @Override
  public @Nullable ViolationMessage objection(
      AttemptScheduled scheduled, TaskView task, JobMasterStateModel master) {
    if (task.complete) {
      return ViolationMessage.of("its task is complete");
    }
    if (scheduled.backup() == task.running.isEmpty()) {
      return scheduled.backup()
          ? ViolationMessage.of("it is a speculative attempt for a task that is not running")
          : ViolationMessage.of("its task is already running and it is not a speculative attempt");
    }
    if (!isNeeded(task, master)) {
      return ViolationMessage.of("no incomplete task reads its output");
    }
    if (task.stage.plan.dependency() == StageDependency.NARROW) {
      return master.hasInput(task)
          ? null
          : ViolationMessage.of("a task whose output it reads is incomplete");
    }
    if (task.failures == 0 && !task.stage.failed.isEmpty()) {
      return ViolationMessage.of("a failed task of its stage is waiting");
    }
    return task.stage.awaitsShuffle() ? objectionToEarlyStart(task.stage, master) : null;
  }

  /** A task stays queued if its readers, which had fetched its output, finish after the loss. */
  private boolean isNeeded(TaskView task, JobMasterStateModel master) {
    for (Stage child : cluster.plan().children(task.stage.plan)) {
      StageView readers = master.stages.get(child.index());
      boolean complete =
          child.dependency() == StageDependency.NARROW
              ? master.task(child, task.partition).complete
              : readers.completeTasks == child.tasks();
      if (!complete || readers.lastSuccess > task.lostAtSuccess) {
        return true;
      }
    }
    return task.stage.plan == cluster.plan().output();
  }

  private @Nullable ViolationMessage objectionToEarlyStart(
      StageView stage, JobMasterStateModel master) {
    double completed = (double) stage.completeInputs / stage.inputs;
    if (completed + EPSILON < cluster.hadoop().slowStart().value()) {
      return ViolationMessage.of(
          "only %s of its %s inputs are complete, and reduce slow start requires %s",
          stage.completeInputs, stage.inputs, cluster.hadoop().slowStart());
    }
    boolean mapsWait = !master.stages.getFirst().unscheduled.isEmpty();
    int limit = earlySlots(mapsWait ? completed : 1, master);
    return earlyAttempts(master) < limit
        ? null
        : ViolationMessage.of(
            "the reduce ramp-up limit allows only %s attempts with incomplete input", limit);
  }

  @Override
  public @Nullable ViolationMessage violation(Fact decision, JobMasterStateModel master) {
    if (decision instanceof SlotLeftFree slot
        && master.stages.stream().anyMatch(stage -> couldUse(slot, stage, master))) {
      return ViolationMessage.of(
          "a slot of %s was left free although a waiting task of job %s may run there",
          slot.worker(), master.id.job());
    }
    if (decision instanceof AttemptEnded ended
        && ended.outcome() == AttemptOutcome.PREEMPTED
        && (!master.task(ended.attempt()).stage.awaitsShuffle()
            || earlyAttempts(master) <= earlySlots(1, master))) {
      return ViolationMessage.of(
          "%s was preempted although it was not a reduce attempt that waited for input beyond the ramp-up limit",
          ended.attempt());
    }
    return null;
  }

  private boolean couldUse(SlotLeftFree slot, StageView stage, JobMasterStateModel master) {
    if (stage.unscheduled.isEmpty() && stage.failed.isEmpty()) {
      return false;
    }
    return switch (stage.plan.dependency()) {
      case INPUT ->
          !stage.failed.isEmpty()
              || (master.startedAt.isPresent()
                  && slot.clockNanos() - master.startedAt.getAsLong()
                      >= 2 * cluster.config().localityWait().toNanos());
      case NARROW ->
          stage.failed.stream()
              .anyMatch(partition -> master.hasInput(master.task(stage.plan, partition)));
      case SHUFFLE -> {
        double completed = (double) stage.completeInputs / stage.inputs;
        yield !stage.awaitsShuffle()
            || (completed >= cluster.hadoop().slowStart().value()
                && earlyAttempts(master) < earlySlots(completed, master));
      }
    };
  }

  private int earlySlots(double share, JobMasterStateModel master) {
    int slots = master.registered.size() * cluster.config().slots();
    return (int)
        Math.min(
            slots - 1, Math.min(share, cluster.hadoop().rampUpLimit().value()) * slots + EPSILON);
  }

  private static int earlyAttempts(JobMasterStateModel master) {
    return master.stages.stream()
        .filter(StageView::awaitsShuffle)
        .mapToInt(stage -> stage.runningAttempts)
        .sum();
  }
}
