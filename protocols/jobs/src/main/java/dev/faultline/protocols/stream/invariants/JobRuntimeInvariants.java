package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.config.StreamConfig;
import java.util.List;

/** The invariants on timeouts, intervals, buffers and the job manager's durable metadata. */
public final class JobRuntimeInvariants {
  private JobRuntimeInvariants() {}

  public static List<Invariant> all(StreamConfig config) {
    return List.of(
        new FailureDetectionInvariant(config.flink()),
        new RestartInvariant(config.flink()),
        new CheckpointScheduleInvariant(config.flink()),
        new BackPressureInvariant(config),
        new SyncBeforeAckInvariant(
            "stream",
            List.of(JobStarted.class, CheckpointTriggered.class, CheckpointCompleted.class)));
  }
}
