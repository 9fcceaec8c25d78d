package dev.faultline.protocols.stream;

import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.SourceOffset;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * What the job manager and the tasks report. An attempt is one execution of the whole job. The
 * numbers of attempts and of checkpoints start at 1 and are never reused. {@code source} is the
 * index of a source subtask, and {@code subtask} that of a window subtask with its sink. Event time
 * is in milliseconds; nanoseconds are measured on the reporting node's clock.
 */
public sealed interface StreamFact extends Fact {
  /** A new incarnation of the job manager has read its metadata. */
  record JobManagerStarted() implements StreamFact {}

  /** A task manager offers its slots. */
  record TaskManagerRegistered(NodeId taskManager) implements StreamFact {}

  /** The job manager no longer uses a task manager. */
  record TaskManagerLost(NodeId suspect, FailureCause cause) implements StreamFact, Detection {
    @Override
    public String describe() {
      return "lost task manager " + suspect + ": " + cause.describe();
    }
  }

  /**
   * The job manager deploys an attempt.
   *
   * @param checkpoint the checkpoint that it restores, or 0
   * @param placement the task manager of each subtask
   */
  record JobStarted(
      long attempt, long checkpoint, List<SourceOffset> offsets, List<NodeId> placement)
      implements StreamFact {
    public JobStarted {
      offsets = List.copyOf(offsets);
      placement = List.copyOf(placement);
    }

    @Override
    public String describe() {
      return "started attempt "
          + attempt
          + (checkpoint == 0 ? " without a checkpoint" : " from checkpoint " + checkpoint);
    }
  }

  /** All tasks have restored their state, so checkpoints can start. */
  record JobRunning(long attempt) implements StreamFact {}

  /** An attempt has failed; if the failure is terminal, no other follows. */
  record JobFailed(long attempt, FailureCause cause, boolean terminal) implements StreamFact {
    @Override
    public String describe() {
      return "failed attempt "
          + attempt
          + (terminal ? " and will not restart the job: " : ": ")
          + cause.describe();
    }
  }

  /** The coordinator asks the sources for barriers. */
  record CheckpointTriggered(long attempt, long checkpoint) implements StreamFact {}

  /** A checkpoint is acknowledged by all tasks and durable. */
  record CheckpointCompleted(long attempt, long checkpoint) implements StreamFact {}

  /** A checkpoint has expired, or its attempt has failed. */
  record CheckpointAborted(long attempt, long checkpoint, boolean expired) implements StreamFact {}

  /** A task manager has stopped all its tasks of an attempt. */
  record TaskStopped(long attempt, FailureCause cause) implements StreamFact {}

  /** A source has written a record to the channel of a window subtask. */
  record RecordEmitted(long attempt, int source, int subtask, Event event, long nanoTime)
      implements StreamFact, SilentFact {}

  /** A source has written a watermark to all its channels. */
  record WatermarkEmitted(long attempt, int source, long watermark)
      implements StreamFact, SilentFact {}

  /** A source has told all window subtasks that it is idle, or active again. */
  record StatusEmitted(long attempt, int source, boolean idle) implements StreamFact, SilentFact {}

  /** A source has emitted a barrier after the records before these offsets. */
  record SourceSnapshot(long attempt, int source, long checkpoint, List<SourceOffset> offsets)
      implements StreamFact {
    public SourceSnapshot {
      offsets = List.copyOf(offsets);
    }
  }

  /** A partition no longer holds back the watermark, until its next record. */
  record PartitionIdle(long attempt, int partition, long silentNanos, long nanoTime)
      implements StreamFact {}

  /** A source has stopped reading for lack of buffers, or has resumed. */
  record BackPressured(long attempt, int source, boolean blocked) implements StreamFact {}

  /** A record that an unaligned checkpoint saved is back in its channel. */
  record RecordRestored(long attempt, int source, int subtask, Event event) implements StreamFact {}

  /** A window subtask has taken a record from a channel. */
  record RecordProcessed(long attempt, int source, int subtask, Event event)
      implements StreamFact, SilentFact {}

  /** The record just processed is left out of a window that the watermark has passed. */
  record LateRecord(long attempt, int subtask, Event event, long windowEnd) implements StreamFact {}

  /** The event time of a window subtask has advanced; the windows that it completes fire next. */
  record WatermarkAdvanced(long attempt, int subtask, long watermark)
      implements StreamFact, SilentFact {}

  /**
   * A window subtask has copied its windows.
   *
   * @param alignmentNanos how long it blocked an input to wait for the other barriers
   */
  record WindowSnapshot(long attempt, int subtask, long checkpoint, long alignmentNanos)
      implements StreamFact {}
}
