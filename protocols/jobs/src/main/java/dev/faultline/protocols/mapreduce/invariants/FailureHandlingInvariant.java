package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerSilent;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import org.jspecify.annotations.Nullable;

/** A master gives up workers, attempts, outputs and the job only for cause, and then completely. */
final class FailureHandlingInvariant implements JobMasterDecisionCheck {
  private final HadoopConfig hadoop;

  FailureHandlingInvariant(MapReduceClusterSetup cluster) {
    this.hadoop = cluster.hadoop();
  }

  @Override
  public @Nullable ViolationMessage objection(
      AttemptScheduled scheduled, TaskView task, JobMasterStateModel master) {
    if (!master.registered.contains(scheduled.worker())) {
      return ViolationMessage.of("that worker is not registered");
    }
    if (!master.obsoleteAttempts.isEmpty()) {
      return ViolationMessage.of(
          "%s, which is superseded or lost, has not been killed",
          master.obsoleteAttempts.iterator().next());
    }
    if (!master.obsoleteOutputs.isEmpty()) {
      return ViolationMessage.of(
          "the output of task %s on a lost worker still counts as available",
          master.obsoleteOutputs.nextSetBit(0));
    }
    return isExhausted(task)
        ? ViolationMessage.of(
            "its task has failed %s times, and so has no attempts left", task.failures)
        : null;
  }

  @Override
  public @Nullable ViolationMessage violation(Fact decision, JobMasterStateModel master) {
    if (decision instanceof WorkerSilent silent) {
      return missedTimeout(silent, master);
    }
    if (decision instanceof AttemptEnded ended && !isJustified(ended, master)) {
      return ViolationMessage.of(
          "%s was ended with the outcome %s, although the condition for that outcome did not hold",
          ended.attempt(), ended.outcome());
    }
    if (decision instanceof WorkerLost lost
        && !lost.restarted()
        && lost.silentNanos() < hadoop.workerExpiry().toNanos()) {
      return ViolationMessage.of(
          "the worker %s was declared lost after only %s without a heartbeat, but the expiry interval is %s",
          lost.suspect(),
          Durations.format(lost.silentNanos()),
          Durations.format(hadoop.workerExpiry()));
    }
    if (decision instanceof OutputLost lost && !master.obsoleteOutputs.get(lost.task())) {
      int failures = Math.min(lost.fetchFailures(), master.tasks.get(lost.task()).fetchFailures);
      if (failures < hadoop.fetchFailures()) {
        return ViolationMessage.of(
            "the output of task %s was declared lost after only %s failed fetches, but that requires %s",
            lost.task(), failures, hadoop.fetchFailures());
      }
    }
    if (decision instanceof JobFailed failed && !isExhausted(master.tasks.get(failed.task()))) {
      return ViolationMessage.of(
          "job %s failed after only %s failures of task %s, which still had attempts left",
          master.id.job(), master.tasks.get(failed.task()).failures, failed.task());
    }
    return null;
  }

  private @Nullable ViolationMessage missedTimeout(
      WorkerSilent silent, JobMasterStateModel master) {
    if (silent.silentNanos() >= hadoop.workerExpiry().toNanos()) {
      return ViolationMessage.of(
          "the worker %s was not declared lost after %s without a heartbeat, although the expiry interval is %s",
          silent.worker(),
          Durations.format(silent.silentNanos()),
          Durations.format(hadoop.workerExpiry()));
    }
    return reachesTaskTimeout(silent.silentNanos())
            && master.attemptsByWorker.getOrDefault(silent.worker(), 0) > 0
        ? ViolationMessage.of(
            "an attempt on %s has not timed out after %s without a heartbeat, although the task timeout is %s",
            silent.worker(),
            Durations.format(silent.silentNanos()),
            Durations.format(hadoop.taskTimeout()))
        : null;
  }

  private boolean reachesTaskTimeout(long silentNanos) {
    return hadoop.taskTimeout().isPositive() && silentNanos >= hadoop.taskTimeout().toNanos();
  }

  private boolean isJustified(AttemptEnded ended, JobMasterStateModel master) {
    TaskView task = master.task(ended.attempt());
    return switch (ended.outcome()) {
      case TIMED_OUT -> reachesTaskTimeout(ended.silentNanos());
      case SUPERSEDED, WORKER_LOST -> master.obsoleteAttempts.contains(ended.attempt());
      case INPUT_LOST ->
          task.stage.plan.dependency() == StageDependency.NARROW && !master.hasInput(task);
      case SUCCEEDED -> !task.complete;
      case FAILED, PREEMPTED, JOB_ENDED -> true;
    };
  }

  private boolean isExhausted(TaskView task) {
    return task.failures
        >= (task.stage.plan.dependency() == StageDependency.SHUFFLE
            ? hadoop.reduceAttempts()
            : hadoop.mapAttempts());
  }
}
