package dev.faultline.protocols.mapreduce.invariants;

import dev.faultline.protocols.mapreduce.MapReduceCluster;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptScheduled;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerLost;
import dev.faultline.protocols.mapreduce.MapReduceFact.WorkerSilent;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.invariants.JobMasterStateModel.TaskView;
import dev.faultline.protocols.mapreduce.job.Dependency;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import org.jspecify.annotations.Nullable;

/** A master gives up workers, attempts, outputs and the job only for cause, and then completely. */
final class FailureHandlingInvariant implements JobMasterDecisionCheck {
  private final HadoopConfig hadoop;

  FailureHandlingInvariant(MapReduceCluster cluster) {
    this.hadoop = cluster.hadoop();
  }

  @Override
  public @Nullable String objection(
      AttemptScheduled scheduled, TaskView task, JobMasterStateModel master) {
    if (!master.registered.contains(scheduled.worker())) {
      return "that worker is not registered";
    }
    if (!master.obsoleteAttempts.isEmpty()) {
      return master.obsoleteAttempts.iterator().next()
          + ", which is superseded or lost, has not been ended";
    }
    if (!master.obsoleteOutputs.isEmpty()) {
      return "the output of task "
          + master.obsoleteOutputs.nextSetBit(0)
          + " on a lost worker still counts as available";
    }
    return isExhausted(task) ? "its task has failed " + task.failures + " times" : null;
  }

  @Override
  public @Nullable String violation(Fact decision, JobMasterStateModel master) {
    if (decision instanceof WorkerSilent silent) {
      return missedTimeout(silent, master);
    }
    if (decision instanceof AttemptEnded ended && !isJustified(ended, master)) {
      return ended.attempt() + " was ended as " + ended.outcome() + " without that cause";
    }
    if (decision instanceof WorkerLost lost
        && !lost.restarted()
        && lost.silentNanos() < hadoop.workerExpiry().toNanos()) {
      return lost.suspect() + " expired after only " + Durations.format(lost.silentNanos());
    }
    if (decision instanceof OutputLost lost && !master.obsoleteOutputs.get(lost.task())) {
      int failures = Math.min(lost.fetchFailures(), master.tasks.get(lost.task()).fetchFailures);
      if (failures < hadoop.fetchFailures()) {
        return "the output of task "
            + lost.task()
            + " was given up after only "
            + failures
            + " failed fetches";
      }
    }
    if (decision instanceof JobFailed failed && !isExhausted(master.tasks.get(failed.task()))) {
      return "job "
          + master.id.job()
          + " failed after only "
          + master.tasks.get(failed.task()).failures
          + " failures of task "
          + failed.task();
    }
    return null;
  }

  private @Nullable String missedTimeout(WorkerSilent silent, JobMasterStateModel master) {
    if (silent.silentNanos() >= hadoop.workerExpiry().toNanos()) {
      return silent.worker() + " has not expired after " + Durations.format(silent.silentNanos());
    }
    return reachesTaskTimeout(silent.silentNanos())
            && master.attemptsByWorker.getOrDefault(silent.worker(), 0) > 0
        ? "an attempt on "
            + silent.worker()
            + " has not timed out after "
            + Durations.format(silent.silentNanos())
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
          task.stage.plan.dependency() == Dependency.NARROW && !master.hasInput(task);
      case SUCCEEDED -> !task.complete;
      case FAILED, PREEMPTED, JOB_ENDED -> true;
    };
  }

  private boolean isExhausted(TaskView task) {
    return task.failures
        >= (task.stage.plan.dependency() == Dependency.SHUFFLE
            ? hadoop.reduceAttempts()
            : hadoop.mapAttempts());
  }
}
