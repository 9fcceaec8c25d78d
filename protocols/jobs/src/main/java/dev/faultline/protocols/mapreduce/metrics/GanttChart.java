package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.figures.Panel;
import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceClusterSetup;
import dev.faultline.protocols.mapreduce.TaskLocality;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Shows when each attempt held a slot, in a lane for each worker. */
record GanttChart(MapReduceClusterSetup cluster, long end) {
  /** In the order of the chart's colours. */
  private enum Kind {
    MAP("map"),
    REDUCE("reduce"),
    RECOMPUTED("recomputed"),
    BACKUP("backup"),
    KILLED("killed"),
    FAILED("failed or lost");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  Panel of(List<TaskAttemptTimeline> attempts) {
    return new Panel.Timeline(
        "Task attempts",
        attempts.stream()
            .filter(attempt -> attempt.startedAt < end)
            .sorted(
                Comparator.comparingInt(
                    attempt -> cluster.storage().indexOf(attempt.scheduled.worker())))
            .map(this::interval)
            .toList(),
        Stream.of(Kind.values()).map(kind -> kind.label).toList());
  }

  private Panel.Interval interval(TaskAttemptTimeline attempt) {
    return new Panel.Interval(
        attempt.scheduled.worker().name(),
        kind(attempt).label,
        attempt.startedAt,
        Math.min(attempt.stoppedAt, end),
        label(attempt));
  }

  private Kind kind(TaskAttemptTimeline attempt) {
    if (attempt.discarded()) {
      return attempt.failed() || attempt.crashed || attempt.outcome == AttemptOutcome.WORKER_LOST
          ? Kind.FAILED
          : Kind.KILLED;
    }
    if (attempt.scheduled.backup()) {
      return Kind.BACKUP;
    }
    if (attempt.recomputes) {
      return Kind.RECOMPUTED;
    }
    return cluster.plan().stageOf(attempt.id().task()).dependency() == StageDependency.SHUFFLE
        ? Kind.REDUCE
        : Kind.MAP;
  }

  private String label(TaskAttemptTimeline attempt) {
    AttemptId id = attempt.id();
    StringJoiner label = new StringJoiner(", ");
    label.add("job " + id.master().job()).add(cluster.plan().taskName(id.task()));
    label.add(
        (attempt.scheduled.backup() ? "backup " : "attempt ")
            + id.master().attempt()
            + "."
            + id.number());
    if (attempt.scheduled.locality() != TaskLocality.NO_PREFERENCE) {
      label.add(words(attempt.scheduled.locality()));
    }
    if (attempt.outcome != null) {
      label.add(words(attempt.outcome));
    }
    return label.toString();
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
