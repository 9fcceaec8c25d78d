package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.StreamFact.PartitionIdle;
import dev.faultline.protocols.stream.StreamFact.StatusEmitted;
import dev.faultline.protocols.stream.StreamFact.WatermarkAdvanced;
import dev.faultline.protocols.stream.StreamFact.WatermarkEmitted;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.invariants.JobAttemptStateModel.Channel;
import dev.faultline.protocols.stream.invariants.JobAttemptStateModel.Progress;
import dev.faultline.protocols.stream.invariants.JobAttemptStateModel.Split;
import dev.faultline.protocols.stream.invariants.JobAttemptStateModel.Subtask;
import java.time.Duration;
import java.util.Optional;

/** Checks the watermarks that sources derive from records, and window subtasks from channels. */
final class WatermarkChecker {
  /** A run does not wait for an idleness timeout that is longer. */
  private static final Duration AWAITED_IDLENESS = Duration.ofMinutes(1);

  private final StreamJobSetup setup;
  private final StreamInvariants invariants;
  private final long outOfOrderness;
  private final long idlenessNanos;

  WatermarkChecker(StreamJobSetup setup, StreamInvariants invariants) {
    this.setup = setup;
    this.invariants = invariants;
    this.outOfOrderness = setup.config().outOfOrderness().toMillis();
    this.idlenessNanos = setup.config().idleness().map(Duration::toNanos).orElse(Long.MAX_VALUE);
  }

  void idle(JobAttemptStateModel attempt, PartitionIdle fact) {
    Split split = attempt.splits.get(fact.partition());
    split.idle = true;
    long silentNanos =
        split.maxTimestamp == JobAttemptStateModel.NONE
            ? fact.silentNanos()
            : fact.nanoTime() - split.emittedAt;
    if (silentNanos < idlenessNanos) {
      violated(
          ViolationMessage.of(
              "input-%s was marked idle before its idleness timeout", fact.partition()));
    }
  }

  void emitted(JobAttemptStateModel attempt, WatermarkEmitted fact) {
    Timestamps own = timestamps(attempt, fact.source());
    long expected = watermarkAfter(Math.min(own.slowestActive(), own.fastest()));
    if (fact.watermark() != expected) {
      violated(
          ViolationMessage.of(
              "source %s emitted the watermark %s, but the timestamps of its partitions imply %s",
              fact.source(), fact.watermark(), expected));
    } else if (attempt.channel(fact.source(), 0).latest().idle()) {
      violated(
          ViolationMessage.of(
              "source %s emitted a watermark while it was marked idle", fact.source()));
    }
    broadcast(attempt, fact.source(), fact.watermark(), false);
  }

  void emitted(JobAttemptStateModel attempt, StatusEmitted fact) {
    if (fact.idle() && timestamps(attempt, fact.source()).slowestActive() != Long.MAX_VALUE) {
      violated(
          ViolationMessage.of(
              "source %s became idle although it has an active partition", fact.source()));
    }
    broadcast(
        attempt,
        fact.source(),
        attempt.channel(fact.source(), 0).latest().watermark(),
        fact.idle());
  }

  /** The extremes among the largest timestamps of a source's partitions. */
  private record Timestamps(long slowestActive, long fastest) {}

  private Timestamps timestamps(JobAttemptStateModel attempt, int source) {
    long slowestActive = Long.MAX_VALUE;
    long fastest = JobAttemptStateModel.NONE;
    for (int partition = 0; partition < attempt.splits.size(); partition++) {
      if (setup.sourceOf(partition) == source) {
        Split split = attempt.splits.get(partition);
        fastest = Math.max(fastest, split.maxTimestamp);
        slowestActive = split.idle ? slowestActive : Math.min(slowestActive, split.maxTimestamp);
      }
    }
    return new Timestamps(slowestActive, fastest);
  }

  private static void broadcast(
      JobAttemptStateModel attempt, int source, long watermark, boolean idle) {
    for (Subtask subtask : attempt.subtasks) {
      Channel channel = subtask.inputs.get(source);
      channel.unread.addLast(new Progress(channel.records.size(), watermark, idle));
    }
  }

  /** Checks a watermark that the model of its subtask does not have yet. */
  void advancing(JobAttemptStateModel attempt, WatermarkAdvanced fact) {
    invariants.watermarks.evaluated();
    Subtask subtask = attempt.subtasks.get(fact.subtask());
    boolean allowed = true;
    boolean emitted = false;
    for (Channel channel : subtask.inputs) {
      allowed &= allows(channel, subtask.watermark, fact.watermark());
      emitted |= channel.latest().watermark() >= fact.watermark();
    }
    if (fact.watermark() < subtask.watermark) {
      violated(
          ViolationMessage.of(
              "the watermark of subtask %s went back to %s", fact.subtask(), fact.watermark()));
    } else if (!allowed || !emitted) {
      violated(
          ViolationMessage.of(
              "the watermark %s of subtask %s is ahead of the watermark of one of its input channels",
              fact.watermark(), fact.subtask()));
    }
  }

  /**
   * The subtask is somewhere between its last record and its next. There, the channel must have
   * reached the new watermark, be idle, or have fallen behind while it was idle.
   */
  private static boolean allows(Channel channel, long from, long to) {
    while (true) {
      if (channel.readProgress(channel.processed - 1)) {
        continue;
      }
      Progress at = channel.read;
      if (at.watermark() >= to || at.idle() || at.watermark() < from) {
        return true;
      }
      if (!channel.readProgress(channel.processed)) {
        return false;
      }
    }
  }

  /** Says what remains to be done once the attempt has processed all records. */
  Optional<String> backlog(JobAttemptStateModel attempt) {
    boolean awaitsIdleness = idlenessNanos <= AWAITED_IDLENESS.toNanos();
    if (awaitsIdleness && !attempt.splits.stream().allMatch(split -> split.idle)) {
      return Optional.of("a partition without new records has not become idle");
    }
    if (!awaitsIdleness && attempt.splits.size() < setup.parallelism()) {
      return Optional.empty(); // A source without partitions emits no watermark.
    }
    long expected =
        watermarkAfter(
            attempt.splits.stream()
                .mapToLong(split -> split.maxTimestamp)
                .reduce(awaitsIdleness ? Math::max : Math::min)
                .orElseThrow());
    return attempt.subtasks.stream().anyMatch(subtask -> subtask.watermark < expected)
        ? Optional.of("a watermark remains behind its input partitions")
        : Optional.empty();
  }

  private long watermarkAfter(long maxTimestamp) {
    return Math.max(JobAttemptStateModel.NONE, maxTimestamp - outOfOrderness - 1);
  }

  private void violated(ViolationMessage message) {
    invariants.watermarks.violated(message);
  }
}
