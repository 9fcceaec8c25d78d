package dev.faultline.protocols.mapreduce.metrics;

import dev.faultline.protocols.mapreduce.AttemptId;
import dev.faultline.protocols.mapreduce.AttemptOutcome;
import dev.faultline.protocols.mapreduce.MapReduceFact;
import org.jspecify.annotations.Nullable;

/** The course of one attempt, from the facts of its master and its worker. */
final class TaskAttemptTimeline {
  static final long NEVER = Long.MAX_VALUE;

  final MapReduceFact.AttemptScheduled scheduled;
  final long scheduledAt;

  /** The time during which it held a slot. */
  long startedAt = NEVER;

  long stoppedAt = NEVER;
  boolean succeededOnWorker;
  boolean crashed;

  /** Null while no master has ended it. */
  @Nullable AttemptOutcome outcome;

  /** Whether its task had been completed before. */
  boolean recomputes;

  /** Whether it completed its task, and a later attempt did so again. */
  boolean replaced;

  TaskAttemptTimeline(MapReduceFact.AttemptScheduled scheduled, long time) {
    this.scheduled = scheduled;
    this.scheduledAt = time;
  }

  AttemptId id() {
    return scheduled.attempt();
  }

  /** An attempt whose master was lost counts too, because the next master recovers its output. */
  boolean completed() {
    return outcome == AttemptOutcome.SUCCEEDED
        || (succeededOnWorker && (outcome == null || outcome == AttemptOutcome.JOB_ENDED));
  }

  boolean failed() {
    return outcome != null && outcome.isFailure();
  }

  /** Returns whether it ended without completing its task. */
  boolean discarded() {
    return !completed() && (outcome != null || stoppedAt != NEVER);
  }

  long slotNanos(long end) {
    return Math.max(0, Math.min(stoppedAt, end) - startedAt);
  }
}
