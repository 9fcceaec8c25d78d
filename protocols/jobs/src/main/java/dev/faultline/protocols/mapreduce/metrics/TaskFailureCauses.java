package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceFact.AttemptEnded;
import dev.faultline.protocols.mapreduce.MapReduceFact.JobFailed;
import dev.faultline.protocols.mapreduce.MapReduceFact.OutputLost;
import dev.faultline.protocols.mapreduce.StorageFailure;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.trace.Fact;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers why the task that failed a job failed for the last time. */
final class TaskFailureCauses {
  private record Task(int job, int index) {}

  private final JobPlan plan;

  // Neither is iterated.
  private final Map<Task, String> byTask = new HashMap<>();
  private final Map<Integer, String> byJob = new HashMap<>();

  TaskFailureCauses(JobPlan plan) {
    this.plan = plan;
  }

  void on(Fact fact) {
    if (fact instanceof StorageFailure failure) {
      failed(failure.attempt(), failure.operation().describe());
    } else if (fact instanceof AttemptEnded ended && ended.outcome() == AttemptOutcome.TIMED_OUT) {
      failed(ended.attempt(), "reported no progress within mapreduce.task.timeout");
    } else if (fact instanceof OutputLost lost && lost.fetchFailures() > 0) {
      byTask.put(
          new Task(lost.master().job(), lost.task()), "had output that reducers could not fetch");
    } else if (fact instanceof JobFailed failed) {
      int job = failed.master().job();
      String cause = byTask.get(new Task(job, failed.task()));
      if (cause != null) {
        byJob.put(job, plan.taskName(failed.task()) + " " + cause);
      }
    }
  }

  private void failed(AttemptId attempt, String cause) {
    byTask.put(new Task(attempt.master().job(), attempt.task()), cause);
  }

  Optional<String> of(int job) {
    return Optional.ofNullable(byJob.get(job));
  }
}
