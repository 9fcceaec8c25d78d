package dev.faultline.protocols.stream;

import dev.faultline.protocols.stream.config.CheckpointingMode;

/**
 * The rules of event time and checkpoints, each with the class or page of Flink that states it. A
 * flaw overrides one of them.
 */
public class StreamProcessingRules {
  /** BoundedOutOfOrdernessWatermarks: no more records are expected at or before this time. */
  public long watermark(long maxTimestamp, long outOfOrderness) {
    return maxTimestamp - outOfOrderness - 1;
  }

  /**
   * EventTimeTrigger: a window fires when the watermark reaches its last millisecond. From then on,
   * records for it are late.
   */
  public boolean isWindowComplete(long end, long watermark) {
    return watermark >= end - 1;
  }

  /** Stateful Stream Processing: an input that has delivered a barrier waits until all have. */
  public boolean blocksInputAfterBarrier(CheckpointingMode mode) {
    return mode == CheckpointingMode.EXACTLY_ONCE;
  }

  /** Stateful Stream Processing: a checkpoint needs the snapshots of all tasks. */
  public boolean isFullyAcknowledged(int acknowledged, int tasks) {
    return acknowledged == tasks;
  }

  /** KafkaSink: a transaction commits only once the checkpoint that contains it is complete. */
  public boolean mayCommit(boolean isCheckpointComplete) {
    return isCheckpointComplete;
  }
}
