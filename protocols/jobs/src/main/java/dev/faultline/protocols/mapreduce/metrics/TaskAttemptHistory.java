package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.MapReduceFact;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/** All attempts of a run, in the order in which they were scheduled. */
final class TaskAttemptHistory {
  private record Task(int job, int task) {}

  private final Map<AttemptId, TaskAttemptTimeline> attempts = new LinkedHashMap<>();
  private final Map<NodeId, TreeSet<Long>> crashTimes = new HashMap<>();

  void on(Fact fact, NodeId node, long time) {
    if (fact instanceof MapReduceFact.AttemptScheduled scheduled) {
      attempts.put(scheduled.attempt(), new TaskAttemptTimeline(scheduled, time));
    } else if (fact instanceof MapReduceFact.AttemptStarted started) {
      recordOf(started.attempt()).startedAt = time;
    } else if (fact instanceof MapReduceFact.AttemptStopped stopped) {
      TaskAttemptTimeline attempt = recordOf(stopped.attempt());
      attempt.stoppedAt = time;
      attempt.succeededOnWorker = stopped.succeeded();
    } else if (fact instanceof MapReduceFact.AttemptEnded ended) {
      recordOf(ended.attempt()).outcome = ended.outcome();
    } else if (fact instanceof Crashed) {
      crashTimes.computeIfAbsent(node, first -> new TreeSet<>()).add(time);
    }
  }

  private TaskAttemptTimeline recordOf(AttemptId id) {
    return Objects.requireNonNull(attempts.get(id));
  }

  /** Returns the attempts, with what follows from crashes and from other attempts filled in. */
  List<TaskAttemptTimeline> resolve() {
    Map<Task, TaskAttemptTimeline> lastCompleted = new HashMap<>();
    for (TaskAttemptTimeline attempt : attempts.values()) {
      stopAtCrash(attempt);
      if (attempt.completed()) {
        TaskAttemptTimeline earlier =
            lastCompleted.put(new Task(attempt.id().master().job(), attempt.id().task()), attempt);
        if (earlier != null) {
          earlier.replaced = true;
          attempt.recomputes = earlier.stoppedAt <= attempt.scheduledAt;
        }
      }
    }
    return List.copyOf(attempts.values());
  }

  private void stopAtCrash(TaskAttemptTimeline attempt) {
    TreeSet<Long> crashes = crashTimes.get(attempt.scheduled.worker());
    Long crash = crashes == null ? null : crashes.ceiling(attempt.startedAt);
    if (crash != null && attempt.stoppedAt == TaskAttemptTimeline.NEVER) {
      attempt.stoppedAt = crash;
      attempt.crashed = true;
    }
  }
}
