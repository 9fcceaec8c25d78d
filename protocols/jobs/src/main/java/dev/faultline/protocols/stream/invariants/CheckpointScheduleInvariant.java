package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.CheckpointAborted;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobRunning;
import dev.faultline.protocols.stream.TimingFact.CheckpointAcknowledged;
import dev.faultline.protocols.stream.TimingFact.CheckpointBegun;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checkpoints begin, expire and fail the job as the {@code execution.checkpointing} options say.
 */
final class CheckpointScheduleInvariant extends JobManagerInvariant {
  private final SortedMap<Long, Long> triggeredAt = new TreeMap<>();
  private boolean running;
  private int inProgress;
  private int expiredInARow;
  private long lastBegun;
  private long pauseEnd;

  /** A request can wait for its turn, so two checkpoints may begin within one interval. */
  private long earliestRequest;

  CheckpointScheduleInvariant(FlinkConfig config) {
    super(
        "checkpoint-schedule",
        "The times of checkpoints decide how much is replayed after a failure, and when transactional output becomes visible.",
        config,
        List.of(
            JobRunning.class,
            JobFailed.class,
            CheckpointBegun.class,
            CheckpointTriggered.class,
            CheckpointAcknowledged.class,
            CheckpointCompleted.class,
            CheckpointAborted.class));
  }

  @Override
  void reset() {
    triggeredAt.clear();
    running = false;
    inProgress = 0;
    expiredInARow = 0;
  }

  @Override
  void check(Fact fact, Verdicts verdicts) {
    switch (fact) {
      case JobRunning started -> {
        running = config.checkpointInterval().isPresent();
        lastBegun = now;
        pauseEnd = now;
        earliestRequest = now;
      }
      case CheckpointBegun begun -> onBegun(verdicts);
      case CheckpointTriggered triggered -> triggeredAt.put(triggered.checkpoint(), now);
      case CheckpointAcknowledged(long checkpoint) -> triggeredAt.remove(checkpoint);
      case CheckpointCompleted completed when running -> {
        inProgress--;
        expiredInARow = 0;
        pauseEnd = now + config.minPause().toNanos();
      }
      case CheckpointAborted aborted when aborted.expired() ->
          onExpired(aborted.checkpoint(), verdicts);
      case JobFailed failed -> {
        require(
            failed.cause() != FailureCause.CHECKPOINTS_EXPIRED
                || expiredInARow > config.tolerableFailedCheckpoints(),
            verdicts,
            () ->
                ViolationMessage.of(
                    "the job failed because of %d expired checkpoints in a row, although tolerable-failed-checkpoints allows that many",
                    expiredInARow));
        reset();
      }
      default -> {}
    }
  }

  private void onBegun(Verdicts verdicts) {
    inProgress++;
    require(running, verdicts, "a checkpoint began while not all tasks were running");
    require(
        inProgress <= config.maxConcurrentCheckpoints(),
        verdicts,
        "%d checkpoints are in progress, more than max-concurrent-checkpoints",
        inProgress);
    require(
        now - pauseEnd >= 0,
        verdicts,
        () ->
            ViolationMessage.of(
                "a checkpoint began before execution.checkpointing.min-pause had passed since the previous one"));
    require(
        now - earliestRequest >= 0,
        verdicts,
        () ->
            ViolationMessage.of(
                "a checkpoint began before execution.checkpointing.interval had passed since the previous one"));
    earliestRequest +=
        Math.max(0, lastBegun - earliestRequest) + config.checkpointPeriod().toNanos();
    lastBegun = now;
  }

  private void onExpired(long checkpoint, Verdicts verdicts) {
    Long since = triggeredAt.remove(checkpoint);
    require(
        since != null && now - since >= config.checkpointTimeout().toNanos(),
        verdicts,
        () ->
            ViolationMessage.of(
                "checkpoint %d was aborted as expired, although it had not been pending for execution.checkpointing.timeout",
                checkpoint));
    inProgress--;
    expiredInARow++;
  }

  @Override
  void checkDueBefore(long time, Verdicts verdicts) {
    triggeredAt.forEach((checkpoint, since) ->
        require(
            time - since <= config.checkpointTimeout().toNanos(),
            verdicts,
            "checkpoint %d is still pending after its timeout",
            checkpoint));
    require(
        expiredInARow <= config.tolerableFailedCheckpoints(),
        verdicts,
        () ->
            ViolationMessage.of(
                "the job still runs after %d expired checkpoints in a row, more than tolerable-failed-checkpoints allows",
                expiredInARow));
    boolean mayBegin =
        running && inProgress < config.maxConcurrentCheckpoints() && time - pauseEnd > 0;
    require(
        !mayBegin || time - lastBegun <= config.checkpointPeriod().toNanos(),
        verdicts,
        () ->
            ViolationMessage.of(
                "no checkpoint began although execution.checkpointing.interval had passed"));
  }
}
