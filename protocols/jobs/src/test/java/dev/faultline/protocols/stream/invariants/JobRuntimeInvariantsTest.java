package dev.faultline.protocols.stream.invariants;

import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.BackPressured;
import dev.faultline.protocols.stream.StreamFact.CheckpointAborted;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobRunning;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.TaskManagerLost;
import dev.faultline.protocols.stream.TestJobs;
import dev.faultline.protocols.stream.TimingFact.CheckpointBegun;
import dev.faultline.protocols.stream.TimingFact.ClockRead;
import dev.faultline.protocols.stream.TimingFact.HeartbeatReceived;
import dev.faultline.protocols.stream.TimingFact.HeartbeatRefused;
import dev.faultline.protocols.stream.TimingFact.HeartbeatsRequested;
import dev.faultline.protocols.stream.TimingFact.RestartDelayElapsed;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.testkit.FilteringInvariantHarness;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobRuntimeInvariantsTest {
  private static final NodeId T1 = NodeId.of("t1");
  private static final StreamConfig CONFIG =
      TestJobs.config(
          Map.of(
              "execution.checkpointing.interval",
              Duration.ofSeconds(10),
              "execution.checkpointing.min-pause",
              Duration.ofSeconds(5),
              "taskmanager.memory.segment-size",
              new DataSize(100),
              "taskmanager.network.memory.floating-buffers-per-gate",
              0));
  private static final Fact ROUND = new HeartbeatsRequested();
  private static final Fact STARTED = new JobStarted(1, 0, List.of(), List.of(T1));

  private static Fact at(double seconds) {
    return new ClockRead(Math.round(seconds * 1e9));
  }

  /** Asserts that the last fact, and no earlier one, is a violation. */
  private static void finds(InvariantHarness harness, String message, Fact... facts) {
    harness.sees("j1", Arrays.copyOf(facts, facts.length - 1)).findsNothing();
    harness.sees("j1", facts[facts.length - 1]).finds(message, facts[facts.length - 1]);
  }

  private static InvariantHarness afterHeartbeat() {
    return new InvariantHarness(new FailureDetectionInvariant(CONFIG.flink()))
        .sees("j1", new HeartbeatReceived(T1));
  }

  private static InvariantHarness afterFailure() {
    return new InvariantHarness(new RestartInvariant(CONFIG.flink()))
        .sees("j1", new JobFailed(1, FailureCause.SINK_FAILED, false));
  }

  private static InvariantHarness afterTrigger() {
    return new InvariantHarness(new CheckpointScheduleInvariant(CONFIG.flink()))
        .sees("j1", new JobRunning(1), new CheckpointBegun(), new CheckpointTriggered(1, 1));
  }

  @Test
  void findsWrongFailureDetection() {
    Fact timedOut = new TaskManagerLost(T1, FailureCause.HEARTBEAT_TIMEOUT);
    String early = "t1 was declared lost earlier than the heartbeat settings allow";
    finds(afterHeartbeat(), early, at(49), timedOut);
    finds(
        afterHeartbeat(),
        early,
        new HeartbeatRefused(T1),
        new TaskManagerLost(T1, FailureCause.HEARTBEATS_REFUSED));
    finds(
        afterHeartbeat(),
        "the task manager t1 was not declared lost, although its heartbeats had timed out or were refused too often",
        ROUND,
        at(51),
        ROUND,
        at(61),
        ROUND);
    finds(
        afterHeartbeat(),
        "attempt 1 was deployed to a slot that no live task manager offers",
        at(50),
        timedOut,
        STARTED);
    finds(
        afterHeartbeat(),
        "the job did not fail when one of its task managers was lost",
        STARTED,
        ROUND,
        at(50),
        timedOut,
        ROUND);
  }

  @Test
  void findsRestartsAgainstTheStrategy() {
    Fact elapsed = new RestartDelayElapsed();
    finds(
        afterFailure(),
        "the job restarted earlier than its restart strategy allows",
        at(1),
        elapsed,
        new JobFailed(2, FailureCause.SINK_FAILED, false),
        at(2.3),
        elapsed);
    finds(
        afterFailure(),
        "the job has not restarted, although the longest delay of its restart strategy has passed",
        at(1.2),
        ROUND,
        ROUND);
    finds(
        afterFailure(),
        "execution attempt 1 of the job started before a restart delay had elapsed",
        STARTED);
    finds(
        afterFailure(),
        "the job ended after failure 2, although it has restarts left",
        new JobFailed(2, FailureCause.SINK_FAILED, true));
  }

  @Test
  void findsCheckpointsThatBeginAtTheWrongTime() {
    Fact begun = new CheckpointBegun();
    Fact completed = new CheckpointCompleted(1, 1);
    finds(
        afterTrigger(),
        "2 checkpoints are in progress, more than max-concurrent-checkpoints",
        at(10),
        begun);
    finds(
        afterTrigger(),
        "a checkpoint began before execution.checkpointing.min-pause had passed since the previous one",
        at(6),
        completed,
        at(10),
        begun);
    finds(
        afterTrigger(),
        "a checkpoint began before execution.checkpointing.interval had passed since the previous one",
        completed,
        at(9),
        begun);
    finds(
        afterTrigger(),
        "no checkpoint began although execution.checkpointing.interval had passed",
        completed,
        at(11),
        ROUND,
        ROUND);
  }

  @Test
  void findsWrongCheckpointExpiry() {
    Fact expired = new CheckpointAborted(1, 1, true);
    finds(
        afterTrigger(),
        "checkpoint 1 was aborted as expired, although it had not been pending for execution.checkpointing.timeout",
        at(599),
        expired);
    finds(afterTrigger(), "checkpoint 1 is still pending after its timeout", at(601), ROUND, ROUND);
    finds(
        afterTrigger(),
        "the job still runs after 1 expired checkpoints in a row, more than tolerable-failed-checkpoints allows",
        ROUND,
        at(600),
        expired,
        ROUND);
    finds(
        afterTrigger(),
        "the job failed because of 0 expired checkpoints in a row, although tolerable-failed-checkpoints allows that many",
        new JobFailed(1, FailureCause.CHECKPOINTS_EXPIRED, false));
  }

  @Test
  void metadataIsDurableFirst() {
    for (Fact fact :
        List.of(STARTED, new CheckpointTriggered(1, 1), new CheckpointCompleted(1, 1))) {
      new FilteringInvariantHarness(JobRuntimeInvariants.all(CONFIG), "stream/durable-first")
          .reports("j1", fact)
          .findsNothing()
          .reports("j1", fact, "log")
          .finds("j1 " + fact.describe() + " before its writes were synced");
    }
  }

  @Test
  void findsMoreRecordsInFlightThanBuffersHold() {
    Fact emitted = new RecordEmitted(1, 0, 0, TestJobs.event(1), 0);
    finds(
        new InvariantHarness(new BackPressureInvariant(CONFIG)),
        "source 0 reports back pressure, although each of its channels has a free buffer",
        STARTED,
        emitted,
        new BackPressured(1, 0, true));
    finds(
        new InvariantHarness(new BackPressureInvariant(CONFIG)).sees("j1", STARTED),
        "source 0 has 6 records in flight to subtask 0, but their buffers hold 4",
        Collections.nCopies(6, emitted).toArray(Fact[]::new));
  }
}
